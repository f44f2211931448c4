package org.candour.deploy.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.api.cases.AccessCommandParser;
import org.candour.api.cases.CaseCommandParser;
import org.candour.api.filter.CommandOptionsParser;
import org.candour.api.json.JsonRequest;
import org.candour.api.meetings.MeetingCommandParser;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.command.AccessCommand;
import org.candour.application.command.CaseCommand;
import org.candour.application.command.CommandOptions;
import org.candour.application.command.MeetingCommand;
import org.candour.application.command.NewMeetingCommand;
import org.candour.application.command.Outcome;
import org.candour.application.command.ReferralCommand;
import org.candour.application.command.TenantUser;
import org.candour.application.meetings.MeetingView;
import org.candour.application.packs.PackTarget;
import org.candour.domain.framework.Framework;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/**
 * Runs the script of one demo case, line by line.
 *
 * <p>Each line is a REST API request body plus {@code by}, the acting user. {@code refer} opens the
 * case, {@code call} calls a meeting of a body under the alias {@code as}, and {@code at} names the
 * meeting at which a line happens. Later lines can refer to results as {@code $case} and {@code
 * $item}. {@link DemoScriptActions} handles the other kinds of line.
 */
final class DemoScriptRunner implements DemoScriptActions.ScriptContext {
  private final Casework casework;
  private final PartnershipId partnership;
  private final Framework framework;
  private final DemoScriptDates days;
  private final DemoScriptActions work;
  private final Map<String, String> variables = new HashMap<>();
  private final Map<String, String> bodies = new HashMap<>();

  DemoScriptRunner(
      Casework casework,
      DemoDocuments files,
      PartnershipId partnership,
      Framework framework,
      DemoScriptDates days) {
    this.casework = casework;
    this.partnership = partnership;
    this.framework = framework;
    this.days = days;
    this.work = new DemoScriptActions(casework, files, framework);
  }

  /** Runs all lines. A refused line aborts the script with all its reasons. */
  void run(JsonNode lines) {
    int number = 1;
    for (JsonNode line : lines) {
      try {
        run((ObjectNode) days.resolve(line, variables));
      } catch (RuntimeException e) {
        throw new IllegalStateException(
            partnership + ", line " + number + " of a case: " + errorMessage(e), e);
      }
      number++;
    }
  }

  private static String errorMessage(RuntimeException e) {
    return e instanceof org.candour.api.json.InvalidRequestException bad
        ? bad.reasons().stream().map(Reason::says).collect(Collectors.joining(" "))
        : String.valueOf(e.getMessage());
  }

  private void run(ObjectNode line) {
    TenantUser who = new TenantUser(partnership, new PersonId(take(line, "by")));
    if (line.has("call")) {
      call(who, line);
    } else if (line.has("at")) {
      atMeeting(who, take(line, "at"), JsonRequest.of(line));
    } else if (line.has("refer")) {
      line.put("type", take(line, "refer"));
      refer(who, JsonRequest.of(line));
    } else if (DemoScriptActions.handles(line)) {
      work.run(who, line, this);
    } else if (AccessCommandParser.names().contains(line.path("do").asText())) {
      onAccess(who, JsonRequest.of(line));
    } else {
      onCase(who, JsonRequest.of(line));
    }
  }

  private void refer(TenantUser who, JsonRequest form) {
    ReferralCommand.Refer referral = CaseCommandParser.referral(form, framework);
    CommandOptions terms = CommandOptionsParser.of(form);
    form.validate();
    CaseView view = requireSuccess(casework.cases().refer(who, referral, terms));
    variables.put("$case", view.reference());
  }

  private void onCase(TenantUser who, JsonRequest form) {
    CaseCommand command = CaseCommandParser.read(form, framework);
    CommandOptions terms = CommandOptionsParser.of(form);
    form.validate();
    requireSuccess(casework.cases().execute(who, reference(), command, terms));
  }

  private void onAccess(TenantUser who, JsonRequest form) {
    AccessCommand command = AccessCommandParser.read(form);
    CommandOptions terms = CommandOptionsParser.of(form);
    form.validate();
    requireSuccess(casework.access().execute(who, reference(), command, terms));
  }

  private void call(TenantUser who, ObjectNode line) {
    String body = take(line, "call");
    String as = take(line, "as");
    JsonRequest form = JsonRequest.of(line);
    NewMeetingCommand.CallMeeting calls = MeetingCommandParser.call(form, body);
    CommandOptions terms = CommandOptionsParser.of(form);
    form.validate();
    MeetingView view =
        requireSuccess(casework.meetings().call(who, body, calls.startsAt(), calls.mode(), terms));
    variables.put(as, view.standing().meeting());
    bodies.put(as, body);
  }

  private void atMeeting(TenantUser who, String as, JsonRequest form) {
    MeetingCommand command = MeetingCommandParser.read(form, framework);
    CommandOptions terms = CommandOptionsParser.of(form);
    form.validate();
    PackTarget.OfMeeting of = meeting(as);
    MeetingView view =
        requireSuccess(casework.meetings().execute(who, of.body(), of.meeting(), command, terms));
    view.standing().items().stream()
        .reduce((first, second) -> second)
        .ifPresent(item -> variables.put("$item", item.item()));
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
      return done.now();
    }
    if (outcome instanceof Outcome.Refused<T> refused) {
      throw new IllegalStateException(
          refused.reasons().stream().map(Reason::says).collect(Collectors.joining(" ")));
    }
    throw new IllegalStateException(outcome.getClass().getSimpleName());
  }
}
