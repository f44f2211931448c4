package org.candour.deploy.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.StreamSupport;
import org.candour.api.common.filter.CommandOptionsParser;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.WireCodes;
import org.candour.api.common.view.FrameworkAnswerParsers;
import org.candour.application.Casework;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.common.command.ActionReportCommand;
import org.candour.application.common.command.BusinessCommand;
import org.candour.application.common.command.ChaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.LeadCommand;
import org.candour.application.common.command.LogCommand;
import org.candour.application.common.command.MinutesCommand;
import org.candour.application.common.command.NoteCommand;
import org.candour.application.common.command.QuestionCommand;
import org.candour.application.common.command.ReportCommand;
import org.candour.application.common.command.ReturnCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.meetings.business.BusinessService;
import org.candour.application.meetings.business.BusinessView;
import org.candour.application.meetings.minutes.MinutesView;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.application.reviews.reports.ReportView;
import org.candour.application.work.waiting.WaitingItem;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.ActionPlanEvent.ActionReported.Progress;
import org.candour.domain.journal.BusinessEvent.ItemOutcome;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.tenancy.PersonId;

/**
 * Runs the demo script lines for day-to-day work on an existing case: {@code save} a draft return,
 * {@code attach} a file, write a private {@code note}, {@code report} on an action, write, send or
 * return a meeting's {@code minutes}, send a meeting {@code pack}, have its other items {@code
 * noted at} a meeting, ask a {@code question}, add a {@code shared note}, add to the business
 * unit's {@code log}, hand over the {@code lead}, record that an agency was {@code called}, write a
 * {@code report section} and send the {@code report to} its chair.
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
          "noted at",
          "question",
          "shared note",
          "log",
          "called",
          "lead",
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

  void run(TenantUser user, ObjectNode line, ScriptContext in) {
    if (line.has("save")) {
      save(user, JsonRequest.of(line), in.reference());
    } else if (line.has("attach")) {
      attach(user, line, in.reference());
    } else if (line.has("note")) {
      note(user, JsonRequest.of(line), in.reference());
    } else if (line.has("report")) {
      report(user, JsonRequest.of(line), in.reference());
    } else if (line.has("minutes")) {
      minutes(user, JsonRequest.of(line), in.meeting(line.path("minutes").asText()));
    } else if (line.has("noted at")) {
      noteItems(user, in.meeting(line.path("noted at").asText()));
    } else if (line.has("question")) {
      ask(user, JsonRequest.of(line), in.reference());
    } else if (line.has("lead")) {
      var handOver =
          new LeadCommand.SetLeadOfficer(
              Optional.of(new PersonId(line.path("lead").asText())), Optional.of(user.person()));
      DemoScriptRunner.requireSuccess(
          casework.leads().execute(user, in.reference(), handOver, CommandOptions.now()));
    } else if (line.has("log")) {
      log(user, JsonRequest.of(line), in.reference());
    } else if (line.has("called")) {
      call(user, JsonRequest.of(line), in.reference());
    } else if (line.has("shared note")) {
      NoteCommand.AddCaseNote note = new NoteCommand.AddCaseNote(line.path("shared note").asText());
      DemoScriptRunner.requireSuccess(
          casework.sharedNotes().add(user, in.reference(), note, CommandOptions.now()));
    } else if (line.has("report section") || line.has("report to")) {
      if (line.has("report to")) {
        checkReport(user, in.reference(), line.path("review").asText());
      }
      DemoScriptRunner.requireSuccess(
          casework
              .reports()
              .execute(user, in.reference(), reportCommand(line), CommandOptions.now()));
    } else {
      files.pack(user, in.meeting(line.path("pack").asText()));
    }
  }

  /** Notes every item of ordinary business that the meeting has yet to take. */
  private void noteItems(TenantUser user, PackTarget.OfMeeting of) {
    BusinessService business = casework.business();
    business.view(user, of.body(), of.meeting()).orElseThrow().items().stream()
        .map(BusinessView.Item::item)
        .filter(item -> !item.isTaken())
        .map(
            item ->
                new BusinessCommand.CloseItem(item.id(), ItemOutcome.NOTED, Optional.empty(), ""))
        .forEach(
            note ->
                DemoScriptRunner.requireSuccess(
                    business.execute(user, of.body(), of.meeting(), note, CommandOptions.now())));
  }

  private void log(TenantUser user, JsonRequest json, String reference) {
    LogCommand.AddLogEntry entry =
        new LogCommand.AddLogEntry(
            json.oneOf("log", WireCodes.all(LogCommand.Kind.class), LogCommand.Kind.NOTE),
            json.optionalText("with").orElse(""),
            Optional.empty(),
            json.narrative("text"),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            json.flag("pin"));
    json.validate();
    files.log(user, reference, entry);
  }

  private void call(TenantUser user, JsonRequest json, String reference) {
    Optional<String> agency = Optional.of(json.text("called"));
    List<String> tasks =
        casework.overview().view(user, reference).orElseThrow().background().waiting().stream()
            .filter(item -> item.task().owner().agency().equals(agency))
            .map(WaitingItem::id)
            .toList();
    ChaseCommand call =
        new ChaseCommand.RecordCall(
            tasks, "", Map.of(reference, json.narrative("text")), json.optionalDay("promised"));
    json.validate();
    DemoScriptRunner.requireSuccess(casework.waiting().execute(user, call, CommandOptions.now()));
  }

  private void ask(TenantUser user, JsonRequest json, String reference) {
    QuestionCommand.AskQuestion question =
        new QuestionCommand.AskQuestion(
            json.texts("agencies"), json.narrative("question"), json.day("dueOn"));
    json.validate();
    files.ask(user, reference, question);
  }

  private void checkReport(TenantUser user, String reference, String review) {
    casework
        .reports()
        .view(user, reference, review)
        .flatMap(ReportView::checkOfAllText)
        .map(check -> casework.reports().execute(user, reference, check, CommandOptions.now()))
        .ifPresent(DemoScriptRunner::requireSuccess);
  }

  private static ReportCommand reportCommand(ObjectNode line) {
    String review = line.path("review").asText();
    Map<String, String> answers = new HashMap<>();
    line.path("answers").forEachEntry((question, answer) -> answers.put(question, answer.asText()));
    return line.has("report to")
        ? new ReportCommand.SubmitReport(
            review, Optional.of(new PersonId(line.path("report to").asText())))
        : new ReportCommand.SaveReportSection(
            review,
            line.path("report section").asText(),
            Optional.ofNullable(line.path("text").textValue()),
            0,
            answers,
            !line.has("text"),
            Optional.ofNullable(line.get("recommendations"))
                .map(list -> list.valueStream().map(JsonNode::asText).toList()));
  }

  private void save(TenantUser user, JsonRequest json, String reference) {
    ReturnCommand.SaveReturn save =
        new ReturnCommand.SaveReturn(
            json.text("review"),
            json.text("save"),
            json.text("agency"),
            FrameworkAnswerParsers.questions(framework).parseAll(json, "answers"),
            Map.of());
    json.validate();
    DemoScriptRunner.requireSuccess(
        casework.returns().execute(user, reference, save, CommandOptions.now()));
  }

  private void attach(TenantUser user, ObjectNode line, String reference) {
    List<List<String>> rows =
        list(line.remove("says")).stream()
            .map(row -> row.isTextual() ? List.of(row.asText()) : texts(row))
            .toList();
    JsonRequest json = JsonRequest.of(line);
    AttachmentTarget target =
        new AttachmentTarget.InCase(
            reference,
            json.optionalText("step").map(step -> new ReviewStepKey(json.text("review"), step)),
            json.optionalText("agency"),
            json.optionalText("document"));
    String name = json.text("attach");
    json.validate();
    files.attach(user, target, name, rows);
  }

  private static List<String> texts(JsonNode row) {
    return list(row).stream().map(JsonNode::asText).toList();
  }

  private static List<JsonNode> list(JsonNode array) {
    return StreamSupport.stream(array.spliterator(), false).toList();
  }

  private void note(TenantUser user, JsonRequest json, String reference) {
    String id = json.text("note");
    String text = json.narrative("text");
    Optional<LocalDate> on = json.optionalDay("on");
    json.validate();
    if (casework.notes().save(user, reference, id, text, on, false).isEmpty()) {
      throw new IllegalStateException("the note " + id + " was not stored");
    }
  }

  private void report(TenantUser user, JsonRequest json, String reference) {
    ActionReportCommand.ReportAction report =
        new ActionReportCommand.ReportAction(
            json.text("report"),
            json.oneOf("progress", PROGRESS, Progress.UNDER_WAY),
            json.narrative("text"));
    CommandOptions options = CommandOptionsParser.of(json);
    json.validate();
    DemoScriptRunner.requireSuccess(casework.actions().report(user, reference, report, options));
  }

  /**
   * Writes to a section if {@code part} is given, returns the minutes if {@code back} gives a
   * reason, confirms them if {@code confirm} is true, and otherwise sends them.
   */
  private void minutes(TenantUser user, JsonRequest json, PackTarget.OfMeeting of) {
    json.text("minutes");
    Optional<String> part = json.optionalText("part");
    Optional<String> reason = json.optionalNarrative("back");
    boolean confirms = json.flag("confirm");
    MinutesCommand command =
        part.<MinutesCommand>map(
                id ->
                    new MinutesCommand.WriteMinutes(id, json.narrative("text"), mark(user, of, id)))
            .or(
                () ->
                    reason.map(why -> new MinutesCommand.AnswerMinutes(sent(user, of), false, why)))
            .orElseGet(
                () ->
                    confirms
                        ? new MinutesCommand.AnswerMinutes(sent(user, of), true, "")
                        : new MinutesCommand.SendMinutes(Optional.empty()));
    json.validate();
    DemoScriptRunner.requireSuccess(
        casework.minutes().execute(user, of.body(), of.meeting(), command, CommandOptions.now()));
  }

  private String mark(TenantUser user, PackTarget.OfMeeting of, String part) {
    return view(user, of)
        .part(part)
        .orElseThrow(() -> new IllegalStateException("these minutes have no part " + part))
        .versionTag();
  }

  private long sent(TenantUser user, PackTarget.OfMeeting of) {
    return view(user, of)
        .sent()
        .orElseThrow(() -> new IllegalStateException("these minutes were not sent"))
        .sequence();
  }

  private MinutesView view(TenantUser user, PackTarget.OfMeeting of) {
    return casework
        .minutes()
        .view(user, of.body(), of.meeting(), Optional.empty())
        .orElseThrow(() -> new IllegalStateException("there are no minutes for " + user.person()));
  }
}
