"""Plays the other side with Bull's own Python client (bullmq on PyPI).

bull.py URL QUEUE add COUNT      adds jobs, prints their ids
bull.py URL QUEUE work COUNT     works off COUNT jobs, prints of each [id, name, data, attempts made]
bull.py URL QUEUE schedule RULES sets a job scheduler for each member of this JSON object
bull.py URL QUEUE schedulers ""  prints the job schedulers as this client reads them
bull.py URL QUEUE serve ""       works off jobs until it is killed; others find its jobs within a second
bull.py URL QUEUE call CALLS     calls methods of the queue, [[name, argument...]...], prints what they return as texts
bull.py URL QUEUE flow FLOWS     adds flows in one call, prints the ids of their parents
bull.py URL QUEUE read ID        prints a job's fields as this client reads them
bull.py URL QUEUE listen EVENT   prints ready, then the first such event
One line of JSON each.
"""

import asyncio
import json
import sys

from bullmq import FlowProducer, Job, Queue, QueueEvents, Worker
from redis.asyncio import Redis


def say(what):
    print(json.dumps(what), flush=True)


async def add(queue, options, count):
    client = Queue(queue, options)
    retried = {"attempts": 3, "backoff": {"type": "exponential", "delay": 50}, "removeOnFail": {"count": 10}}
    jobs = [await client.add("greet", {"number": n, "text": "é\n"}, retried) for n in range(int(count))]
    say([job.id for job in jobs])
    await client.close()


async def schedule(queue, options, rules):
    client = Queue(queue, options)
    for name, rule in json.loads(rules).items():
        await client.upsertJobScheduler(name, rule, "tick", {"of": name}, {"attempts": 2})
    say("set")
    await client.close()


async def schedulers(queue, options, _):
    client = Queue(queue, options)
    say(await client.getJobSchedulers())
    await client.close()


async def call(queue, options, calls):
    client, results = Queue(queue, options), []
    for method, *arguments in json.loads(calls):
        result = await getattr(client, method)(*arguments)
        results.append(result.id if isinstance(result, Job) else str(result))
    say(results)
    await client.close()


async def flow(queue, options, flows):
    producer = FlowProducer(options["connection"])
    say([tree["job"].id for tree in await producer.addBulk(json.loads(flows))])
    await producer.close()


async def process(client, job):
    """Does what the job's data says: `until` a key exists, `fail` at first, `never` succeed."""
    if job.repeatJobKey:  # Bull's worker for Node does this itself, the one for Python not yet
        await client.upsertJobScheduler(
            job.repeatJobKey, job.opts["repeat"], job.name, job.data, job.opts, override=False, producer_id=job.id)
    while job.data.get("until") and not await client.client.exists(job.data["until"]):
        await asyncio.sleep(0.01)
    if job.data.get("never") or job.data.get("fail") and job.attemptsMade == 0:
        raise ValueError("never" if job.data.get("never") else "not at first")
    return {"by": "bull"}


async def work(queue, options, count):
    seen, enough, client = [], asyncio.Event(), Queue(queue, options)

    async def handle(job, token):
        result = await process(client, job)
        seen.append([job.id, job.name, job.data, job.attemptsMade])
        return result

    worker = Worker(queue, handle, options)
    worker.on("completed", lambda *_: len(seen) >= int(count) and enough.set())
    await asyncio.wait_for(enough.wait(), 20)
    await worker.close()
    await client.close()
    say(seen)


async def serve(queue, options, _):
    client = Queue(queue, options)
    brief = {"lockDuration": 500, "stalledInterval": 200, "maxStalledCount": 1000, "concurrency": 8}
    Worker(queue, lambda job, token: process(client, job), {**options, **brief})
    say("ready")
    await asyncio.Event().wait()


async def read(queue, options, job_id):
    client = Queue(queue, options)
    job = await Job.fromId(client, job_id)
    counts = await client.getJobCounts("completed", "failed", "delayed", "waiting", "active")
    say({
        "name": job.name, "data": job.data, "attempts": job.opts["attempts"], "attemptsMade": job.attemptsMade,
        "attemptsStarted": job.attemptsStarted, "returnvalue": job.returnvalue, "failedReason": job.failedReason,
        "stacktrace": job.stacktrace, "progress": job.progress, "log": (await client.getJobLogs(job_id))["logs"],
        "state": await client.getJobState(job_id), "counts": counts,
    })
    await client.close()


async def blocked(connection):
    """Waits until a client stands in a blocking read of a stream."""
    server = Redis.from_url(connection)
    async with asyncio.timeout(30):
        while not any(client["cmd"] == "xread" and "b" in client["flags"] for client in await server.client_list()):
            await asyncio.sleep(0.01)
    await server.aclose()


async def listen(queue, options, event):
    events, heard = QueueEvents(queue, options), asyncio.Event()

    def hear(args, *_):
        if not heard.is_set():
            say(args)
            heard.set()

    events.on(event, hear)
    await asyncio.wait_for(blocked(options["connection"]), 20)
    say("ready")
    await asyncio.wait_for(heard.wait(), 20)
    await events.close()


url, queue, what, argument = sys.argv[1:]
options = {"connection": url}
commands = [add, schedule, schedulers, call, flow, work, serve, read, listen]
asyncio.run({command.__name__: command for command in commands}[what](queue, options, argument))
