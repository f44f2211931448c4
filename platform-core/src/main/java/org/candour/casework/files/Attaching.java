package org.candour.casework.files;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.casework.cases.CaseEntries;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.meetings.MeetingFiles;
import org.candour.casework.request.Change;
import org.candour.casework.request.CommandRunner;
import org.candour.casework.request.QueryRunner;
import org.candour.casework.request.Request;
import org.candour.casework.request.Undone;
import org.candour.casework.store.Ids;
import org.candour.criteria.Value;
import org.candour.engine.Engine;
import org.candour.journal.AttachedFile;
import org.candour.journal.Entry;
import org.candour.journal.Happening.FileAttached;
import org.candour.journal.Happening.MeetingFileAttached;
import org.candour.journal.StepOf;

/** Validates and records the attachment of one file in a journal. */
record Attaching(CommandRunner runner, QueryRunner queries, Who who, Where where, Terms terms) {
  /** A placeholder file, used to check permission before the upload is read. */
  private static final Intake.Taken NOTHING = new Intake.Taken("", "", "", 0, "", "");

  /** Returns whether the attachment would be accepted now. */
  boolean may(Optional<Long> replaces) {
    try {
      return queries
          .read(
              who,
              request -> {
                judge(new Change(request, terms), NOTHING, replaces);
                return !request.caller().closed();
              })
          .orElse(false);
    } catch (Undone refused) {
      return false;
    }
  }

  /** Returns the refusal, and records it like any other. */
  Outcome<Optional<Long>> refused(Optional<Long> replaces) {
    return attach(NOTHING, replaces);
  }

  /** Returns the sequence number of the entry, or empty if the request repeats an earlier one. */
  Outcome<Optional<Long>> attach(Intake.Taken taken, Optional<Long> replaces) {
    return runner.write(
        who,
        command(taken, replaces),
        terms,
        Optional.of(where.subject()),
        change ->
            new CommandRunner.Written<>(Optional.of(write(change, taken, replaces)), where.known()),
        before -> new Outcome.Done<>(Optional.empty()));
  }

  private Command.AttachFile command(Intake.Taken taken, Optional<Long> replaces) {
    Optional<StepOf> of = where instanceof Where.InCase it ? it.of() : Optional.empty();
    return new Command.AttachFile(
        of.map(StepOf::review),
        of.map(StepOf::step),
        where instanceof Where.InCase it ? it.agency() : Optional.empty(),
        replaces,
        taken.name(),
        taken.hash());
  }

  private void judge(Change change, Intake.Taken taken, Optional<Long> replaces) {
    if (where instanceof Where.AtMeeting it) {
      MeetingFiles.judge(change, it.body(), atMeeting(it, taken, replaces));
    } else {
      Request.Opened opened = new CaseEntries(change).find(where.subject());
      Change.admitted(
          Engine.admit(
              opened.caseFile(),
              opened.assessment(),
              change.proposal(List.of(inCase((Where.InCase) where, taken, replaces)))));
    }
  }

  /** Returns the sequence number of the new entry. */
  private long write(Change change, Intake.Taken taken, Optional<Long> replaces) {
    if (taken.equals(NOTHING)) {
      judge(change, taken, replaces);
      throw new Undone(new Outcome.NotFound<>("file"));
    }
    String subject;
    long place;
    if (where instanceof Where.AtMeeting it) {
      subject = Ids.ofBody(it.body());
      place = MeetingFiles.attach(change, it.body(), atMeeting(it, taken, replaces));
    } else {
      CaseEntries entries = new CaseEntries(change);
      Request.Opened opened = entries.find(where.subject());
      subject = opened.row().id();
      List<Entry> all =
          entries
              .append(
                  opened.row(),
                  opened.journal(),
                  List.of(inCase((Where.InCase) where, taken, replaces)))
              .entries();
      place = all.get(all.size() - 1).place();
    }
    if (!change.tx().files().attach(change.partnership(), taken.id(), subject, place)) {
      throw new IllegalStateException("a file that was taken in is not there");
    }
    return place;
  }

  private static FileAttached inCase(Where.InCase it, Intake.Taken taken, Optional<Long> replaces) {
    return new FileAttached(
        it.of().map(StepOf::review),
        it.of().map(StepOf::step),
        it.agency(),
        file(taken, replaces),
        answers(taken));
  }

  private static MeetingFileAttached atMeeting(
      Where.AtMeeting it, Intake.Taken taken, Optional<Long> replaces) {
    return new MeetingFileAttached(it.meeting(), file(taken, replaces), answers(taken));
  }

  private static AttachedFile file(Intake.Taken taken, Optional<Long> replaces) {
    return new AttachedFile(taken.id(), taken.type(), taken.length(), taken.sealed(), replaces);
  }

  private static Map<String, Value> answers(Intake.Taken taken) {
    return Map.of(
        AttachedFile.NAME, new Value.Text(taken.name()),
        AttachedFile.HASH, new Value.Text(taken.hash()));
  }
}
