package org.candour.deploy.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.StreamSupport;
import org.candour.api.json.JsonRequest;
import org.candour.api.json.WireCodes;
import org.candour.api.view.FrameworkAnswerParsers;
import org.candour.application.Casework;
import org.candour.application.command.ActionReportCommand;
import org.candour.application.command.CommandOptions;
import org.candour.application.command.MinutesCommand;
import org.candour.application.command.NoteCommand;
import org.candour.application.command.ReportCommand;
import org.candour.application.command.ReturnCommand;
import org.candour.application.command.TenantUser;
import org.candour.application.files.AttachmentTarget;
import org.candour.application.minutes.MinutesView;
import org.candour.application.packs.PackTarget;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.ActionPlanEvent.ActionReported.Progress;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.tenancy.PersonId;

/**
 * Runs the demo script lines for day-to-day work on an existing case: {@code save} a draft return,
 * {@code attach} a file, write a private {@code note}, {@code report} on an action, write, send or
 * return a meeting's {@code minutes}, build a meeting {@code pack}, add a {@code shared note},
 * write a {@code report section} and send the {@code report to} its chair.
 */
record DemoScriptActions(Casework casework, DemoDocuments files, Framework framework) {
  private static final List<String> KINDS =
      List.of(
          "save",
          "attach",
          "note",
          "report",
          "minutes",
          "pack",
          "shared note",
          "report section",
          "report to");
  private static final Map<String, Progress> PROGRESS = WireCodes.all(Progress.class);

  /** The context in which a line runs. */
  interface ScriptContext {
    /** Returns the case reference. */
    String reference();

    /** Returns the meeting called under this alias. */
    PackTarget.OfMeeting meeting(String as);
  }

  static boolean handles(ObjectNode line) {
    return !line.has("do") && KINDS.stream().anyMatch(line::has);
  }

  void run(TenantUser who, ObjectNode line, ScriptContext in) {
    if (line.has("save")) {
      save(who, JsonRequest.of(line), in.reference());
    } else if (line.has("attach")) {
      attach(who, line, in.reference());
    } else if (line.has("note")) {
      note(who, JsonRequest.of(line), in.reference());
    } else if (line.has("report")) {
      report(who, JsonRequest.of(line), in.reference());
    } else if (line.has("minutes")) {
      minutes(who, JsonRequest.of(line), in.meeting(line.path("minutes").asText()));
    } else if (line.has("shared note")) {
      NoteCommand.AddCaseNote note = new NoteCommand.AddCaseNote(line.path("shared note").asText());
      DemoScriptRunner.requireSuccess(
          casework.sharedNotes().add(who, in.reference(), note, CommandOptions.now()));
    } else if (line.has("report section") || line.has("report to")) {
      DemoScriptRunner.requireSuccess(
          casework
              .reports()
              .execute(who, in.reference(), reportCommand(line), CommandOptions.now()));
    } else {
      files.pack(who, in.meeting(line.path("pack").asText()));
    }
  }

  private static ReportCommand reportCommand(ObjectNode line) {
    String review = line.path("review").asText();
    return line.has("report to")
        ? new ReportCommand.SubmitReport(
            review, Optional.of(new PersonId(line.path("report to").asText())))
        : new ReportCommand.SaveReportSection(
            review,
            line.path("report section").asText(),
            Optional.of(line.path("text").asText()),
            0);
  }

  private void save(TenantUser who, JsonRequest form, String reference) {
    ReturnCommand.SaveReturn save =
        new ReturnCommand.SaveReturn(
            form.text("review"),
            form.text("save"),
            form.text("agency"),
            FrameworkAnswerParsers.asks(framework).parseAll(form, "answers"),
            Map.of());
    form.validate();
    DemoScriptRunner.requireSuccess(
        casework.returns().execute(who, reference, save, CommandOptions.now()));
  }

  private void attach(TenantUser who, ObjectNode line, String reference) {
    List<List<String>> rows =
        list(line.remove("says")).stream()
            .map(row -> row.isTextual() ? List.of(row.asText()) : texts(row))
            .toList();
    JsonRequest form = JsonRequest.of(line);
    AttachmentTarget where =
        new AttachmentTarget.InCase(
            reference,
            form.optionalText("step").map(step -> new ReviewStepKey(form.text("review"), step)),
            form.optionalText("agency"));
    String name = form.text("attach");
    form.validate();
    files.attach(who, where, name, rows);
  }

  private static List<String> texts(JsonNode row) {
    return list(row).stream().map(JsonNode::asText).toList();
  }

  private static List<JsonNode> list(JsonNode array) {
    return StreamSupport.stream(array.spliterator(), false).toList();
  }

  private void note(TenantUser who, JsonRequest form, String reference) {
    String id = form.text("note");
    String text = form.narrative("text");
    Optional<LocalDate> on = form.optionalDay("on");
    form.validate();
    if (casework.notes().save(who, reference, id, text, on, false).isEmpty()) {
      throw new IllegalStateException("the note " + id + " was not stored");
    }
  }

  private void report(TenantUser who, JsonRequest form, String reference) {
    ActionReportCommand.ReportAction report =
        new ActionReportCommand.ReportAction(
            form.text("report"),
            form.oneOf("progress", PROGRESS, Progress.UNDER_WAY),
            form.narrative("text"));
    form.validate();
    DemoScriptRunner.requireSuccess(
        casework.actions().report(who, reference, report, CommandOptions.now()));
  }

  /**
   * Writes to a section if {@code part} is given, returns the minutes if {@code back} gives a
   * reason, and otherwise sends them.
   */
  private void minutes(TenantUser who, JsonRequest form, PackTarget.OfMeeting of) {
    form.text("minutes");
    Optional<String> part = form.optionalText("part");
    Optional<String> reason = form.optionalNarrative("back");
    MinutesCommand command =
        part.<MinutesCommand>map(
                id ->
                    new MinutesCommand.WriteMinutes(id, form.narrative("text"), mark(who, of, id)))
            .or(
                () ->
                    reason.map(why -> new MinutesCommand.AnswerMinutes(sent(who, of), false, why)))
            .orElseGet(() -> new MinutesCommand.SendMinutes(Optional.empty()));
    form.validate();
    DemoScriptRunner.requireSuccess(
        casework.minutes().execute(who, of.body(), of.meeting(), command, CommandOptions.now()));
  }

  private String mark(TenantUser who, PackTarget.OfMeeting of, String part) {
    return view(who, of)
        .part(part)
        .orElseThrow(() -> new IllegalStateException("these minutes have no part " + part))
        .versionTag();
  }

  private long sent(TenantUser who, PackTarget.OfMeeting of) {
    return view(who, of)
        .sent()
        .orElseThrow(() -> new IllegalStateException("these minutes were not sent"))
        .place();
  }

  private MinutesView view(TenantUser who, PackTarget.OfMeeting of) {
    return casework
        .minutes()
        .view(who, of.body(), of.meeting(), Optional.empty())
        .orElseThrow(() -> new IllegalStateException("there are no minutes for " + who.person()));
  }
}
