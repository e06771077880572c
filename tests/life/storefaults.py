"""The bad days of a backup store. xendeck gets to see each fault that destroys data."""
import json
import shutil

import remedies
from truth import require


def any_store(walk, vm):
    return walk.random.choice(sorted(vm.stored))


def goes_down(walk, vm):
    store = any_store(walk, vm)
    folder, before = walk.world.stores[store], walk.truth.domain(vm)
    walk.note(f"the store {store} is down for one command")
    away = folder.rename(walk.world.top / "away")
    folder.touch()
    result = walk.xendeck("backup", "create", vm.name, "--store", store, "--mode", "stop", "--yes")
    require(not result.ok, "a backup succeeded without its store")
    require(walk.truth.domain(vm) == before, f"{vm.name} was stopped for a store that is down")
    folder.unlink()
    away.rename(folder)


def is_locked(walk, vm):
    repository, _ = vm.archives[any_store(walk, vm)]
    if not (repository / "lock.exclusive").exists():
        walk.note(f"a machine dies while it has the lock of {repository}")
        walk.world.leave_lock(repository)


def change_a_byte(repository, chunk):
    """In a segment of borg, a chunk's data follows its ID."""
    for segment in repository.glob("data/*/*"):
        data = bytearray(segment.read_bytes())
        at = len(b"BORG_SEG")
        while at < len(data):  # each entry has a CRC, its size and a tag; 0 is PUT
            end = at + int.from_bytes(data[at + 4:at + 8], "little")
            if data.startswith(b"\0" + chunk, at + 8):
                data[end - 1] = (data[end - 1] + 1) % 256
                segment.write_bytes(data)
            at = end


def is_damaged(walk, vm):
    store = any_store(walk, vm)
    repository, backup = vm.archives[store]
    if (repository / "lock.exclusive").exists():
        return
    walk.note(f"a chunk of {backup} in {repository} is damaged")
    archive = json.loads(walk.world.borg("debug", "dump-archive", f"{repository}::{backup}.xvda", "-"))
    change_a_byte(repository, bytes.fromhex(archive["_items"][0]["chunks"][0][0].lstrip("\x7f")))
    del vm.stored[store]
    reader, *options = walk.random.choice((["verify"], ["restore", "--as", "copy", "--yes"],
                                           ["extract", "--to", str(walk.world.top / f"image{len(walk.log)}")]))
    result = walk.xendeck("backup", reader, vm.name, "--store", store, *options)
    require(not result.ok, f"backup {reader} overlooks the damage")


def loses_a_backup(walk, vm):
    store = any_store(walk, vm)
    repository, backup = vm.archives[store]
    if (repository / "lock.exclusive").exists():
        return
    walk.note(f"an intruder deletes {backup} from {repository}")
    walk.world.borg("delete", "--glob-archives", f"{backup}.*", str(repository))
    del vm.stored[store]
    result = walk.xendeck("backup", "missing", vm.name, "--store", store, "--yes")
    require(not result.ok and backup in result.output, f"backup missing overlooks {backup}")
    remedies.obey(walk, "backup", "missing", vm.name, "--store", store, "--accept")
    walk.xendeck("acknowledge", "backup-deleted")
    remedies.obey(walk, "backup", "create", vm.name, "--store", store)


def is_replaced(walk, vm):
    store = any_store(walk, vm)
    walk.note(f"the store {store} gets an empty disk")
    shutil.rmtree(walk.world.stores[store])
    walk.world.stores[store].mkdir()
    for other in walk.truth.vms:
        other.stored.pop(store, None)
    walk.xendeck("backup", "list")
    remedies.obey(walk, "backup", "create", vm.name, "--store", store)
