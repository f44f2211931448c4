package org.candour.deploy.demonstration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.StreamSupport;
import org.candour.api.json.Codes;
import org.candour.api.json.Form;
import org.candour.api.view.FieldsOf;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.files.Where;
import org.candour.casework.minutes.MinutesView;
import org.candour.casework.packs.PackOf;
import org.candour.framework.Framework;
import org.candour.journal.Happening.ActionReported.Progress;
import org.candour.journal.StepOf;

/**
 * Runs the demo script lines for day-to-day work on an existing case: {@code save} a draft return,
 * {@code attach} a file, write a private {@code note}, {@code report} on an action, write, send or
 * return a meeting's {@code minutes}, and build a meeting {@code pack}.
 */
record ScriptWork(Casework casework, FilesAndPacks files, Framework framework) {
  private static final List<String> KINDS =
      List.of("save", "attach", "note", "report", "minutes", "pack");
  private static final Map<String, Progress> PROGRESS = Codes.all(Progress.class);

  /** The context in which a line runs. */
  interface Within {
    /** Returns the case reference. */
    String reference();

    /** Returns the meeting called under this alias. */
    PackOf.OfMeeting meeting(String as);
  }

  static boolean has(ObjectNode line) {
    return !line.has("do") && KINDS.stream().anyMatch(line::has);
  }

  void play(Who who, ObjectNode line, Within in) {
    if (line.has("save")) {
      save(who, Form.of(line), in.reference());
    } else if (line.has("attach")) {
      attach(who, line, in.reference());
    } else if (line.has("note")) {
      note(who, Form.of(line), in.reference());
    } else if (line.has("report")) {
      report(who, Form.of(line), in.reference());
    } else if (line.has("minutes")) {
      minutes(who, Form.of(line), in.meeting(line.path("minutes").asText()));
    } else {
      files.pack(who, in.meeting(line.path("pack").asText()));
    }
  }

  private void save(Who who, Form form, String reference) {
    Command.SaveReturn save =
        new Command.SaveReturn(
            form.text("review"),
            form.text("save"),
            form.text("agency"),
            FieldsOf.asks(framework).in(form, "answers"),
            Map.of());
    form.done();
    Script.done(casework.returns().on(who, reference, save, Terms.now()));
  }

  private void attach(Who who, ObjectNode line, String reference) {
    List<List<String>> rows =
        list(line.remove("says")).stream()
            .map(row -> row.isTextual() ? List.of(row.asText()) : texts(row))
            .toList();
    Form form = Form.of(line);
    Where where =
        new Where.InCase(
            reference,
            form.optionalText("step").map(step -> new StepOf(form.text("review"), step)),
            form.optionalText("agency"));
    String name = form.text("attach");
    form.done();
    files.attach(who, where, name, rows);
  }

  private static List<String> texts(JsonNode row) {
    return list(row).stream().map(JsonNode::asText).toList();
  }

  private static List<JsonNode> list(JsonNode array) {
    return StreamSupport.stream(array.spliterator(), false).toList();
  }

  private void note(Who who, Form form, String reference) {
    String id = form.text("note");
    String text = form.narrative("text");
    Optional<LocalDate> on = form.optionalDay("on");
    form.done();
    if (casework.notes().keep(who, reference, id, text, on, false).isEmpty()) {
      throw new IllegalStateException("the note " + id + " was not kept");
    }
  }

  private void report(Who who, Form form, String reference) {
    Command.ReportAction report =
        new Command.ReportAction(
            form.text("report"),
            form.oneOf("progress", PROGRESS, Progress.UNDER_WAY),
            form.narrative("text"));
    form.done();
    Script.done(casework.actions().report(who, reference, report, Terms.now()));
  }

  /**
   * Writes to a section if {@code part} is given, returns the minutes if {@code back} gives a
   * reason, and otherwise sends them.
   */
  private void minutes(Who who, Form form, PackOf.OfMeeting of) {
    form.text("minutes");
    Optional<String> part = form.optionalText("part");
    Optional<String> reason = form.optionalNarrative("back");
    Command.OnMinutes command =
        part.<Command.OnMinutes>map(
                id -> new Command.WriteMinutes(id, form.narrative("text"), mark(who, of, id)))
            .or(() -> reason.map(why -> new Command.AnswerMinutes(sent(who, of), false, why)))
            .orElseGet(() -> new Command.SendMinutes(Optional.empty()));
    form.done();
    Script.done(casework.minutes().on(who, of.body(), of.meeting(), command, Terms.now()));
  }

  private String mark(Who who, PackOf.OfMeeting of, String part) {
    return view(who, of)
        .part(part)
        .orElseThrow(() -> new IllegalStateException("these minutes have no part " + part))
        .mark();
  }

  private long sent(Who who, PackOf.OfMeeting of) {
    return view(who, of)
        .sent()
        .orElseThrow(() -> new IllegalStateException("these minutes were not sent"))
        .place();
  }

  private MinutesView view(Who who, PackOf.OfMeeting of) {
    return casework
        .minutes()
        .view(who, of.body(), of.meeting(), Optional.empty())
        .orElseThrow(() -> new IllegalStateException("there are no minutes for " + who.person()));
  }
}
