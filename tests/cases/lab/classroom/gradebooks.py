"""Tests the scripts that match a class and fill in a gradebook. Usage: gradebooks.py SCRIPTS

In an export, <TEXT> marks what the script must insert. Nothing else may change.
"""
import re
from functools import partial
from pathlib import Path

from roster_scripts import match_and_fill, row

moodle = partial(row, system="Moodle")


def fills(export, rows, encoding="utf-8", column="", error=None, **expected):
    Path("export").write_bytes(re.sub("<[^>]*>", "", export).encode(encoding))
    try:
        report = match_and_fill(rows, column)
    except SystemExit as refusal:
        assert error and error in str(refusal), (export, refusal)
        return
    filled = Path("filled").read_bytes()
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
''', [moodle("DE\u0301le\u0300ve A B", 1, 3), moodle("Student Two", 2, 6)],
      missing=["Other Course"])
fills('''Identifier,Status,Grade,Maximum grade
Participant 1,,<6.00>,6.00
''', [moodle("Participant", 1, 6)])
fills('''ID,Name,Status,Gruppe,Bewertung,Bestwertung,Geändert
Teilnehmer/in1,One,,Team_1,<"20,00">,"20,00",-
Teilnehmer/in2,Two,,Team_1,<"20,00">,"20,00",-
Teilnehmer/in3,Three,,Team 2,,"20,00",-
Teilnehmer/in4,Four,,Team 3,<"10,00">,"20,00",-
''', [moodle("Team 1", 3, 6), moodle("Team 3-Four", 4, 3)], missing=["Three"])

ROSTER = '''"identifier","github_username","github_id","name"<,raft>
"s1","ann","1",""<,>
"s2","Mary-Ann","2",""<,6.00>
"s3","","",""<,>
'''
for login in ("mary-ann", ""):
    fills(ROSTER, [row("", login, 6, "lab-mary-ann")], missing=["s1", "s3"])
fills("identifier,github_username,group_name<,raft>\ns1,a,Team 1<,3.00>\ns2,b,Team 1<,3.00>\n",
      [row("", "team-1", 3, "lab-team-1")])

ONE = "Student,ID,{} (7)\nPoints Possible,,6\nA,101,<4.00>\n"
for title in ("Lab 2", "HW3", "Raft", "Project 1: replicated log"):
    fills(ONE.format(title), ROWS)
for title in ("Midterm exam", "Reading quiz: Raft paper", "Lab 3: KV Raft"):
    fills(ONE.format(title), ROWS, error="--gradebook-column")
    fills(ONE.format(title), ROWS, column=title)
fills(CANVAS.replace(": Raft", "").replace("Quiz", "Raft quiz"), ROWS, error='"Lab 2 (12)"')
fills("ID;Name;Status;Bewertung;Bestwertung;Geändert\nTeilnehmer/in1;One;;<12.00>;24;-\n",
      [moodle("One", 1, 3)])
fills("username<,raft>\nann<,>\nbob<,6.00>\ncy<,6.00>\ndi<,>\n", [
    row("", "", 6, f"hw-{name}") for name in ("bob", "cy", "mary-ann", "ann_di")], review=[
    'hw-mary-ann may belong to "ann", or to a longer login; rename it',
    "hw-ann_di may belong to ann or di; rename it"])
fills("username<,raft>\nann<,6.00>\nbob<,6.00>\ncy<,>\ndi<,6.00>\n",
      [row("", "", 6, f"hw_{name}") for name in ("ann", "bob", "zed_with_cy", "late_di")],
      review=['hw_zed_with_cy may belong to "cy", or to "zed"; rename it'])
fills("username<,raft>\nli<,>\n", [row("", "", 6, "li_wei")],
      review=['li_wei may belong to "li", or to a longer login; rename it'])
fills("username,name<,raft>\nli,Wei Li<,6.00>\n", [row("", "", 6, "li_wei")])
fills("username<,raft>\nli<,6.00>\nbo<,6.00>\n",
      [row("", "", 6, "li_consensus"), row("", "", 6, "bo_consensus")])

# The teacher's spreadsheet has sorted the rows, and changed the separator and the numbers.
Path("earlier-computed").write_text("id,raft\n007,6.00\nb,3.00\nc,\n")
Path("earlier-filled").write_text('id;raft;Why\nc;2;\nb;3;\n7;5;"late\nagain"\nd;1;\n')
fills('id,raft<,Why>\n007,<5,"late\nagain">\nb,<4.00,>\nc,1<,>\n',
      [row("", "", 6, "007"), row("", "", 4, "b")], review=[
          '007 keeps "5" in the gradebook, but scored 6.00',
          'c has "1" in the export, but you typed "2"',
          'the export has no student d, for whom you typed "1"'])
