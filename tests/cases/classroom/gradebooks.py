"""Tests the script that fills in a gradebook. Usage: gradebooks.py SCRIPT

In an export, <TEXT> marks what the script must insert. Nothing else may change.
"""
import contextlib
import io
import json
import re
import runpy
import sys
from pathlib import Path


def row(student, number, score, name=None):
    return {"name": name or f"{student}_{number}", "student": student, "id": str(number),
            "score": score, "final": score is not None}


def fills(export, rows, encoding="utf-8", column="", error=None, **expected):
    Path("export").write_bytes(re.sub("<.*?>", "", export).encode(encoding))
    Path("request.json").write_text(json.dumps(
        {"names": ["raft", "Replicated log"], "column": column, "most": "6", "rows": rows}))
    try:
        with contextlib.redirect_stdout(io.StringIO()) as out:
            runpy.run_path(sys.argv[1])
    except SystemExit as refusal:
        assert error and error in str(refusal), (export, refusal)
        return
    filled, report = Path("filled").read_bytes(), json.loads(out.getvalue())
    assert not error and filled == re.sub("[<>]", "", export).encode(encoding), filled
    assert expected.items() <= report.items(), report


CANVAS = '''Student,ID,SIS Login ID,Section,Quiz (11),Lab 2: Raft (12),Final Score
,,,,,Manual Posting,
    Points Possible,,,,3.00,10.00,(read only)
"Élève, ""A""",101,007,"x
y",1.00,<6.67>,33.33
Held,102,,x,,,
Absent,103,,x,,,
Excused,104,,x,,EX,
Zero,105,,x,,"<0.00>",'''
ROWS = [row("a", 101, 4), row("b", 102, None), row("d", 104, 6), row("e", 105, 0), row("f", 9, 6)]
for encoding in ("utf-8", "utf-8-sig", "utf-16", "cp1252"):
    fills(CANVAS.replace("\n", "\r\n"), ROWS, encoding, missing=["Absent"], filled=2, review=[
        'Excused keeps "EX" in the gradebook, but scored 10.00', "f_9 is not in the gradebook"])
fills(CANVAS.replace(",", ";").replace(".", ","), ROWS, max_score=10)
fills(CANVAS.replace("Quiz", "KV Raft"), ROWS, error="--gradebook-column")
fills(CANVAS.replace("Quiz", "KV Raft"), ROWS, column="lab 2")
fills(CANVAS.replace("10.00", ""), ROWS, error="cannot be scaled")
fills(CANVAS.replace("Zero", '"Zero'), ROWS, error="line 9")
fills(CANVAS, [row("", "anon_101", 6)], error="anonymous")
fills("name,mark\na,1\n", ROWS, error="grading worksheet")

fills('''Identifier,"Full name",Status,Grade,"Maximum Grade","Last modified (grade)"
"Participant 1","D'Élève A_B",Submitted,<50.00>,100.00,-
"Participant 2","Other Course",Submitted,,100.00,-
''', [row("DE\u0301le\u0300ve A B", 1, 3), row("Student Two", 2, 6)], missing=["Other Course"])
fills('''Identifier,Status,Grade,Maximum grade
Participant 1,,<6.00>,6.00
''', [row("Participant", 1, 6)])
fills('''ID,Name,Status,Gruppe,Bewertung,Bestwertung,Geändert
Teilnehmer/in1,One,,Team_1,<"20,00">,"20,00",-
Teilnehmer/in2,Two,,Team_1,<"20,00">,"20,00",-
Teilnehmer/in3,Three,,Team 2,,"20,00",-
Teilnehmer/in4,Four,,Team 3,<"10,00">,"20,00",-
''', [row("Team 1", 3, 6), row("Team 3-Four", 4, 3)], missing=["Three"])

ROSTER = '''"identifier","github_username","github_id","name"<,raft>
"s1","ann","1",""<,>
"s2","Mary-Ann","2",""<,6.00>
"s3","","",""<,>
'''
for login in ("mary-ann", ""):
    fills(ROSTER, [row("", login, 6, "lab-mary-ann")], missing=["s1", "s3"])
fills("identifier,github_username,group_name<,raft>\ns1,a,Team 1<,3.00>\ns2,b,Team 1<,3.00>\n",
      [row("", "team-1", 3, "lab-team-1")])
