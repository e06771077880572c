"""age.py REPOSITORY DAYS: gives an unencrypted repository a copy of its newest backup for each
of that many earlier days. It uses the modules of borg 1.x, to save a start of borg for each archive.
"""
import sys
from datetime import datetime, timedelta, timezone

from borg.logger import setup_logging

setup_logging()

from borg.archive import Archive, Statistics
from borg.cache import Cache
from borg.helpers import Manifest
from borg.repository import Repository


def copy_archive(archive: Archive, times: list[datetime]) -> None:
    chunks = list(archive.metadata.items)
    chunks += [chunk.id for item in archive.iter_items() for chunk in item.get("chunks", [])]
    part, stats = archive.name.partition(".")[2], Statistics()
    for time in times:
        fields = archive.metadata.as_dict()
        fields.pop("tam", None)
        fields["name"] = f"{time:%Y%m%dT%H%M%SZ}.{part}"
        fields["time"] = fields["time_end"] = f"{time:%Y-%m-%dT%H:%M:%S.%f}"
        data = archive.key.pack_and_authenticate_metadata(fields, context=b"archive")
        archive_id = archive.key.id_hash(data)
        archive.cache.add_chunk(archive_id, data, stats)
        for chunk in chunks:
            archive.cache.chunk_incref(chunk, stats)
        archive.manifest.archives[fields["name"]] = (archive_id, fields["time"])


def main(path: str, days: int) -> None:
    times = [datetime.now(timezone.utc) - timedelta(days=day) for day in range(1, days + 1)]
    with Repository(path, exclusive=True) as repository:
        manifest, key = Manifest.load(repository, Manifest.NO_OPERATION_CHECK)
        newest = max(name for name in manifest.archives if name.endswith(".manifest")).partition(".")[0]
        with Cache(repository, key, manifest) as cache:
            for name in [name for name in manifest.archives if name.startswith(newest)]:
                copy_archive(Archive(repository, key, manifest, name, cache=cache), times)
            manifest.write()
            repository.commit(compact=False)
            cache.commit()


main(sys.argv[1], int(sys.argv[2]))
