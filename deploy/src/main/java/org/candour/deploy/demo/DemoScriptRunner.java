package org.candour.deploy.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.api.assurance.audit.AuditCommandParser;
import org.candour.api.cases.CaseCommandParser;
import org.candour.api.cases.access.AccessCommandParser;
import org.candour.api.common.filter.CommandOptionsParser;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.view.FrameworkAnswerParsers;
import org.candour.api.meetings.MeetingCommandParser;
import org.candour.api.meetings.business.BusinessCommandParser;
import org.candour.api.reviews.commission.CommissionCommandParser;
import org.candour.api.reviews.documents.CommentCommandParser;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.AuditCommand;
import org.candour.application.common.command.BusinessCommand;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.CommentCommand;
import org.candour.application.common.command.CommissionCommand;
import org.candour.application.common.command.DutyCommand;
import org.candour.application.common.command.MeetingCommand;
import org.candour.application.common.command.NewMeetingCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.business.BusinessView;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.application.reviews.documents.DocumentView;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.CommissionEvent.CostKind;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.commission.Commission;

/**
 * Runs the script of one demo case, line by line.
 *
 * <p>Each line is a REST API request body plus {@code by}, the acting user. {@code refer} opens the
 * case, {@code case of} finds an existing one by name, {@code matter} opens a matter, {@code call}
 * calls a meeting of a body under the alias {@code as}, and {@code at} names the meeting at which a
 * line happens. Later lines can refer to results as {@code $case} and {@code $item}, and to their
 * own day as {@code $that-day}. {@link DemoScriptActions} handles the other kinds of line. {@code
 * when} dates a line for {@link DemoPast} alone, as {@code happened} does for a line that could
 * also be reported afterwards.
 *
 * <p>A script that calls a meeting which another has called for the same time joins that meeting,
 * and leaves its attendance to the other script.
 */
final class DemoScriptRunner implements DemoScriptActions.ScriptContext {
  private static final Set<String> ATTENDANCE = Set.of("arrive", "take-chair");

  private final Casework casework;
  private final PartnershipId partnership;
  private final Framework framework;
  private final DemoScriptDates dates;
  private final DemoScriptActions actions;
  private final DemoDocuments documents;
  private final DemoLearningLines learning;
  private final DemoMeetingBook book;
  private final Set<String> joined = new HashSet<>();
  private final Map<String, String> variables = new HashMap<>();
  private final Map<String, String> bodies = new HashMap<>();

  DemoScriptRunner(
      Casework casework,
      DemoDocuments documents,
      PartnershipId partnership,
      Framework framework,
      DemoScriptDates dates,
      DemoMeetingBook book) {
    this.book = book;
    this.casework = casework;
    this.partnership = partnership;
    this.framework = framework;
    this.dates = dates;
    this.documents = documents;
    this.learning =
        new DemoLearningLines(casework.learning(), casework.sharing(), casework.surveys());
    this.actions = new DemoScriptActions(casework, documents, framework);
  }

  /**
   * Runs all lines now, reporting as past events those that say when they happened. A refused line
   * aborts the script with all its reasons.
   */
  void run(JsonNode lines) {
    int number = 1;
    for (JsonNode line : lines) {
      ObjectNode reported = line.deepCopy();
      if (reported.has("happened")) {
        reported.put("basis", "report");
      }
      runNumbered(reported, number++);
    }
  }

  /** Runs a line whose time the clock shows. It is a report only if its {@code basis} says so. */
  void runOnTime(JsonNode line, int number) {
    ObjectNode onTime = line.deepCopy();
    if (!onTime.has("basis")) {
      onTime.remove("happened");
    }
    runNumbered(onTime, number);
  }

  private void runNumbered(ObjectNode line, int number) {
    line.remove("when");
    variables.put("$that-day", LondonTime.dayOf(casework.now()).toString());
    try {
      run((ObjectNode) dates.resolve(line, variables));
    } catch (RuntimeException e) {
      throw new IllegalStateException(
          partnership + ", line " + number + " of a case: " + errorMessage(e), e);
    }
  }

  private static String errorMessage(RuntimeException e) {
    return e instanceof org.candour.api.common.json.InvalidRequestException invalid
        ? invalid.reasons().stream().map(Reason::message).collect(Collectors.joining(" "))
        : String.valueOf(e.getMessage());
  }

  private void run(ObjectNode line) {
    TenantUser user = new TenantUser(partnership, new PersonId(take(line, "by")));
    if (DemoReleases.handles(line)) {
      actions
          .files()
          .releases()
          .ifPresent(releases -> releases.run(user, reference(), line, framework));
    } else if (DemoLearningLines.handles(line)) {
      learning.run(user, reference(), line);
    } else if (line.has("case of")) {
      variables.put(
          "$case", casework.lists().find(user, take(line, "case of"), 1).rows().get(0).reference());
    } else if (line.has("duty")) {
      DutyCommand.DoDuty done =
          new DutyCommand.DoDuty(take(line, "duty"), Optional.of(take(line, "note")));
      // A duty is recorded once a day, so the key lets the script be run again.
      CommandOptions once = CommandOptions.now().withKey(Optional.of("demo-" + done.duty()));
      requireSuccess(casework.duties().recordDone(user, done, once));
    } else if (line.has("call")) {
      call(user, line);
    } else if (line.has("agenda")) {
      business(user, meeting(take(line, "agenda")), line);
    } else if (line.has("at")) {
      String as = take(line, "at");
      if (!joined.contains(as) || !ATTENDANCE.contains(line.path("do").asText())) {
        atMeeting(user, as, JsonRequest.of(line));
      }
    } else if (line.has("refer")) {
      line.put("type", take(line, "refer"));
      refer(user, JsonRequest.of(line));
    } else if (line.has("matter")) {
      openMatter(user, take(line, "matter"), JsonRequest.of(line));
    } else if (DemoScriptActions.handles(line)) {
      actions.run(user, line, this);
    } else if (CommentCommandParser.names().contains(line.path("do").asText())) {
      onDraft(user, line);
    } else if (AuditCommandParser.names().contains(line.path("do").asText())) {
      onAudit(user, JsonRequest.of(line));
    } else if (CommissionCommandParser.names().contains(line.path("do").asText())) {
      onCommission(user, line);
    } else if (AccessCommandParser.names().contains(line.path("do").asText())) {
      onAccess(user, JsonRequest.of(line));
    } else {
      onCase(user, JsonRequest.of(line));
    }
  }

  private void refer(TenantUser user, JsonRequest json) {
    ReferralCommand.Refer referral = CaseCommandParser.referral(json, framework);
    CommandOptions options = CommandOptionsParser.of(json);
    json.validate();
    CaseView view = requireSuccess(casework.cases().refer(user, referral, options));
    variables.put("$case", view.reference());
  }

  private void openMatter(TenantUser user, String type, JsonRequest json) {
    Map<String, Value> answers =
        FrameworkAnswerParsers.questions(framework).parseAll(json, "answers");
    CommandOptions options = CommandOptionsParser.of(json);
    json.validate();
    variables.put(
        "$case", requireSuccess(casework.matters().open(user, type, answers, options)).reference());
  }

  private void onCase(TenantUser user, JsonRequest json) {
    CaseCommand command = CaseCommandParser.read(json, framework);
    CommandOptions options = CommandOptionsParser.of(json);
    json.validate();
    requireSuccess(casework.cases().execute(user, reference(), command, options));
  }

  /** An answer names its comment by number, counting from 1 within the document. */
  private void onDraft(TenantUser user, ObjectNode line) {
    String review = take(line, "review");
    String document = take(line, "document");
    if (line.has("comment")) {
      DocumentView view =
          casework
              .documents()
              .view(user, reference())
              .flatMap(all -> all.find(review, document))
              .orElseThrow();
      line.put("comment", view.comments().get(line.path("comment").asInt() - 1).entry().sequence());
    }
    JsonRequest json = JsonRequest.of(line);
    CommentCommand command = CommentCommandParser.read(json, review, document);
    json.validate();
    requireSuccess(casework.documents().execute(user, reference(), command, CommandOptions.now()));
  }

  /**
   * A script names a candidate, replies to the oldest request that is still open, and calls the
   * first commitment {@code $fee}.
   */
  private void onCommission(TenantUser user, ObjectNode line) {
    Commission before =
        Commission.in(
            casework.cases().view(user, reference()).orElseThrow().history(),
            line.path("review").asText());
    before.candidates().stream()
        .filter(candidate -> candidate.name().equals(line.path("candidate").asText()))
        .findFirst()
        .ifPresent(candidate -> line.put("candidate", candidate.sequence()));
    if (line.path("commitment").asText().equals("$fee")) {
      line.put(
          "commitment",
          before.costs().of(CostKind.COMMITMENT).findFirst().orElseThrow().sequence());
    }
    if (line.path("do").asText().equals("reply-as-reviewer")) {
      line.put("request", before.unanswered().get(0).asked().place());
    }
    JsonRequest json = JsonRequest.of(line);
    CommissionCommand command =
        CommissionCommandParser.read(json, FrameworkAnswerParsers.questions(framework), true);
    CommandOptions options = CommandOptionsParser.of(json);
    json.validate();
    requireSuccess(casework.commissions().execute(user, reference(), command, options));
  }

  private void onAudit(TenantUser user, JsonRequest json) {
    AuditCommand command = AuditCommandParser.read(json);
    json.validate();
    requireSuccess(casework.audits().execute(user, reference(), command, CommandOptions.now()));
  }

  private void onAccess(TenantUser user, JsonRequest json) {
    AccessCommand command = AccessCommandParser.read(json);
    CommandOptions options = CommandOptionsParser.of(json);
    json.validate();
    requireSuccess(casework.access().execute(user, reference(), command, options));
  }

  private void call(TenantUser user, ObjectNode line) {
    String body = take(line, "call");
    String as = take(line, "as");
    JsonRequest json = JsonRequest.of(line);
    NewMeetingCommand.CallMeeting calls = MeetingCommandParser.call(json, body);
    CommandOptions options = CommandOptionsParser.of(json);
    json.validate();
    if (book.find(body, calls.startsAt()).isPresent()) {
      joined.add(as);
    } else {
      MeetingView view =
          requireSuccess(
              casework.meetings().call(user, body, calls.startsAt(), calls.mode(), options));
      book.add(body, calls.startsAt(), view.status().meeting());
    }
    variables.put(as, book.find(body, calls.startsAt()).orElseThrow());
    bodies.put(as, body);
  }

  /** Records ordinary business, or attaches a paper to the item that was added last. */
  private void business(TenantUser user, PackTarget.OfMeeting of, ObjectNode line) {
    if (line.has("paper")) {
      documents.attach(
          user,
          new AttachmentTarget.AtMeeting(of.body(), of.meeting(), Optional.of(name("$item"))),
          line.path("paper").asText(),
          line.path("says").valueStream().map(text -> List.of(text.asText())).toList());
      return;
    }
    JsonRequest json = JsonRequest.of(line);
    BusinessCommand command = BusinessCommandParser.read(json);
    CommandOptions options = CommandOptionsParser.of(json);
    json.validate();
    if (command instanceof BusinessCommand.SubmitMeeting
        || command instanceof BusinessCommand.PublishMeeting) {
      actions
          .files()
          .releases()
          .ifPresent(
              releases ->
                  requireSuccess(
                      releases
                          .publications()
                          .ofMeeting(user, of.body(), of.meeting())
                          .execute(command, options)));
      return;
    }
    BusinessView view =
        requireSuccess(
            casework.business().execute(user, of.body(), of.meeting(), command, options));
    if (command instanceof BusinessCommand.AddItem added) {
      view.items().stream()
          .map(BusinessView.Item::item)
          .filter(item -> item.details().title().equals(added.title()))
          .forEach(item -> variables.put("$item", item.id()));
    }
  }

  private void atMeeting(TenantUser user, String as, JsonRequest json) {
    MeetingCommand command = MeetingCommandParser.read(json, framework);
    CommandOptions options = CommandOptionsParser.of(json);
    json.validate();
    PackTarget.OfMeeting of = meeting(as);
    if (command instanceof AgendaCommand.ListItem listing) {
      // A matter is put on the agenda by itself, if its group's next meeting is already booked.
      Optional<String> listed =
          joined.contains(as)
              ? casework
                  .meetings()
                  .view(user, of.body(), of.meeting())
                  .flatMap(view -> itemOf(listing, view))
              : Optional.empty();
      variables.put(
          "$item",
          listed.or(() -> itemOf(listing, execute(user, of, command, options))).orElseThrow());
    } else {
      execute(user, of, command, options);
    }
  }

  private MeetingView execute(
      TenantUser user, PackTarget.OfMeeting of, MeetingCommand command, CommandOptions options) {
    return requireSuccess(
        casework.meetings().execute(user, of.body(), of.meeting(), command, options));
  }

  private Optional<String> itemOf(AgendaCommand.ListItem listing, MeetingView view) {
    return view.status().items().stream()
        .filter(item -> item.step().equals(listing.step()))
        .filter(
            item ->
                view.label(item).filter(label -> label.reference().equals(reference())).isPresent())
        .map(item -> item.item())
        .findFirst();
  }

  @Override
  public String reference() {
    return name("$case");
  }

  @Override
  public PackTarget.OfMeeting meeting(String as) {
    return new PackTarget.OfMeeting(Optional.ofNullable(bodies.get(as)).orElse(""), name(as));
  }

  private String name(String of) {
    return Optional.ofNullable(variables.get(of))
        .orElseThrow(() -> new IllegalStateException(of + " is not there yet"));
  }

  private static String take(ObjectNode line, String name) {
    JsonNode taken = line.remove(name);
    if (taken == null) {
      throw new IllegalStateException(name + " is missing");
    }
    return taken.asText();
  }

  static <T> T requireSuccess(Outcome<T> outcome) {
    if (outcome instanceof Outcome.Done<T> done) {
      return done.result();
    }
    if (outcome instanceof Outcome.Refused<T> refused) {
      throw new IllegalStateException(
          refused.reasons().stream().map(Reason::message).collect(Collectors.joining(" ")));
    }
    throw new IllegalStateException(outcome.getClass().getSimpleName());
  }
}
