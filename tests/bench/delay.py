"""delay.py PORT ROUND-TRIP-MS FOLDER: a slow line to a port on loopback.

It writes its own port to FOLDER/line.port, and a line to FOLDER/line.trips for each
round trip in a row: an answer to something that was sent after the answer before. A stream
with acknowledgements counts once for each round trip that it lasts, so a busy machine raises the count.
FOLDER/line.bytes gets the length of each piece of an answer.
"""
import asyncio
import sys

port, half, folder = int(sys.argv[1]), int(sys.argv[2]) / 2000, sys.argv[3]
trips = open(folder + "/line.trips", "a", buffering=1)
lengths = open(folder + "/line.bytes", "a", buffering=1)
depth = 0


async def carry(reader, writer, asked, is_answer):
    clock, queue = asyncio.get_running_loop().time, asyncio.Queue()

    async def deliver():
        global depth
        while True:
            due, level, data = await queue.get()
            await asyncio.sleep(due - clock())
            if not data:
                return writer.close()
            if not is_answer:
                asked[0] = level
            elif level > depth:
                depth = level
                trips.write("\n")
            writer.write(data)

    task, data = asyncio.create_task(deliver()), True
    while data:
        try:
            data = await reader.read(1 << 20)
        except OSError:
            data = b""
        if is_answer:
            print(len(data), file=lengths)
        queue.put_nowait((clock() + half, asked[0] if is_answer else depth + 1, data))
    await task


async def serve(reader, writer):
    far_reader, far_writer = await asyncio.open_connection("127.0.0.1", port)
    asked = [depth + 1]
    await asyncio.gather(carry(reader, far_writer, asked, False), carry(far_reader, writer, asked, True))


async def main():
    server = await asyncio.start_server(serve, "127.0.0.1", 0)
    with open(folder + "/line.port", "w") as f:
        print(server.sockets[0].getsockname()[1], file=f)
    await server.serve_forever()


asyncio.run(main())
