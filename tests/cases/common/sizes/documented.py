"""Compares the table in tools/docs/limits.md with the constants in the source tree ARGV[1]."""
import re
import sys
from pathlib import Path

# The beginning of a row's text, and the name and folder of its constant.
ROWS = [
    ("bytes of a scenario", "kMaxFileBytes", "sim/scenario"),
    ("bytes of a scenario", "kMostLinkBytes", "tools/explorer/web/src/model"),
    ("JSON values", "kMaxValues", "sim/scenario"),
    ("nesting of a scenario", "kMaxNesting", "sim/scenario"),
    ("nesting of an EDN", "kMaxDepth", "sim/check/import"),
    ("entries of an input folder", "kMostEntries", "tools/files"),
    ("bytes of a lesson", "kMostLessonBytes", "tools/explorer/lesson"),
    ("servers, clients and hosts", "kMaxTotalNodes", "sim/scenario"),
    ("groups of one kind", "kMaxGroups", "sim/scenario"),
    ("groups in all", "kMaxTotalGroups", "sim/scenario"),
    ("servers of a group: MapReduce", "kMaxNodes", "sim/scenario"),
    ("servers of a group: Raft", "kMaxServers", "protocols/raft"),
    ("servers of a group: Paxos", "kMaxServers", "protocols/paxos/multi"),
    ("ping: servers", "kMostPings", "protocols/ping"),
    ("regions", "kMaxRegions", "sim/scenario"),
    ("link rules", "kMostRules", "sim/scenario"),
    ("different `servers`", "kMaxServerConfigs", "sim/scenario"),
    ("clients of a group", "kMaxClients", "sim/scenario"),
    ("operations of a group", "kMaxOperations", "sim/scenario"),
    ("clients x", "kMaxOutstanding", "sim/scenario"),
    ("reads and writes", "kMaxParts", "sim/core"),
    ("rules", "kMaxFaults", "sim/scenario"),
    ("rows of", "kMaxRows", "sim/scenario"),
    ("ranges in", "kMostSwarmRanges", "sim/scenario"),
    ("values of an", "kMostValues", "sim/scenario"),
    ("steps to place", "kMostStepsOfAPlacement", "protocols/sharding/placement"),
    ("steps for all changes", "kMostStepsOfAllPlacements", "protocols/sharding/placement"),
    ("lines of generated", "kMostGeneratedLines", "protocols/mapreduce"),
    ("blocks of the input", "kMostInputBlocks", "protocols/mapreduce"),
    ("blocks x", "kMostBlockCopies", "protocols/mapreduce"),
    ("map tasks", "kMostMapOutputPieces", "protocols/mapreduce"),
    ("bytes that a reduce", "kMostOutputBytes", "protocols/mapreduce/job"),
    ("rounds of one", "kMostRepeats", "protocols/rdd/program"),
    ("nested loops", "kMostNestedRepeats", "protocols/rdd/program"),
    ("lines with loops", "kMostSteps", "protocols/rdd/program"),
    ("datasets", "kMostDatasets", "protocols/rdd/program"),
    ("actions", "kMostActions", "protocols/rdd/program"),
    ("partitions of", "kMostPartitions", "protocols/rdd/program"),
    ("tasks, plus", "kMostTasks", "protocols/rdd/program"),
    ("shuffle pieces", "kMostShufflePieces", "protocols/rdd/program"),
    ("copies of the same", "kMostCopiesOfData", "protocols/rdd/program"),
    ("bytes that a task", "kMostBytes", "protocols/rdd/program"),
    ("events, by default", "events", "sim/run/run_spec.h"),
    ("events that wait", "waiting", "sim/run/run_spec.h"),
    ("messages in flight", "kLeastMessageLimit", "sim/run"),
    ("steps in a", "kLeastIdleSteps", "sim/run"),
    ("injected faults", "faults", "sim/run/run_spec.h"),
    ("events kept", "kMostKeptEvents", "sim/explore/campaign"),
    ("servers and clients", "kMaxExploredNodes", "sim/scenario"),
    ("each bound", "kMost", "sim/scenario/explore_spec.h"),
    ("states, by default", "max_states", "sim/scenario/explore_spec.h"),
    ("bytes for each state", "kStoreBytesPerState", "sim/explore/exhaustive"),
    ("events of a run |", "kMostEvents", "tools/explorer"),
    ("events of a run in a lesson", "kMostLessonEvents", "tools/explorer/lesson"),
    ("bytes of a request", "body_bytes", "tools/explorer/server"),
    ("open connections", "connections", "tools/explorer/server"),
    ("jobs at once", "kMostRunning", "tools/explorer/server"),
    ("seconds of a job", "kMostSeconds", "tools/explorer/server"),
    ("processes of", "kMostProcesses", "tools/explorer/server"),
    ("scenarios and lessons", "kMostFiles", "tools/explorer/server"),
    ("fields of a fact", "kFactWords", "sim/core"),
]

root = Path(sys.argv[1])
table = (root / "tools/docs/limits.md").read_text()
for row, name, place in ROWS:
    files = [path for path in [root / place, *(root / place).glob("*")] if path.is_file()]
    source = "".join(path.read_text() for path in files)
    numbers = re.findall(rf"\b{name} = ([\d'_]+)[;,]", source)
    defined = {re.sub(r"\D", "", n) for n in numbers}
    cells = re.findall(rf"^\| [^|]+ \| (?={re.escape(row)})[^|]+ \| ([\d,]+) \|", table, re.M)
    documented = {cell.replace(",", "") for cell in cells}
    if len(defined) != 1 or defined != documented:
        sys.exit(f"limits.md has {documented} for '{row}', but {name} in {place} is {defined}")
