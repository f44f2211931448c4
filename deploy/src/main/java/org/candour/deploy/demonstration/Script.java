package org.candour.deploy.demonstration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.api.cases.AccessForms;
import org.candour.api.cases.CaseForms;
import org.candour.api.edge.TermsOf;
import org.candour.api.json.Form;
import org.candour.api.meetings.MeetingForms;
import org.candour.casework.Casework;
import org.candour.casework.cases.CaseView;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.meetings.MeetingView;
import org.candour.casework.packs.PackOf;
import org.candour.framework.Framework;
import org.candour.rule.Reason;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;

/**
 * Runs the script of one demo case, line by line.
 *
 * <p>Each line is a REST API request body plus {@code by}, the acting user. {@code refer} opens the
 * case, {@code call} calls a meeting of a body under the alias {@code as}, and {@code at} names the
 * meeting at which a line happens. Later lines can refer to results as {@code $case} and {@code
 * $item}. {@link ScriptWork} handles the other kinds of line.
 */
final class Script implements ScriptWork.Within {
  private final Casework casework;
  private final PartnershipId partnership;
  private final Framework framework;
  private final ScriptDates days;
  private final ScriptWork work;
  private final Map<String, String> named = new HashMap<>();
  private final Map<String, String> bodies = new HashMap<>();

  Script(
      Casework casework,
      FilesAndPacks files,
      PartnershipId partnership,
      Framework framework,
      ScriptDates days) {
    this.casework = casework;
    this.partnership = partnership;
    this.framework = framework;
    this.days = days;
    this.work = new ScriptWork(casework, files, framework);
  }

  /** Runs all lines. A refused line aborts the script with all its reasons. */
  void play(JsonNode lines) {
    int number = 1;
    for (JsonNode line : lines) {
      try {
        play((ObjectNode) days.in(line, named));
      } catch (RuntimeException e) {
        throw new IllegalStateException(
            partnership + ", line " + number + " of a case: " + why(e), e);
      }
      number++;
    }
  }

  private static String why(RuntimeException e) {
    return e instanceof org.candour.api.json.BadInput bad
        ? bad.reasons().stream().map(Reason::says).collect(Collectors.joining(" "))
        : String.valueOf(e.getMessage());
  }

  private void play(ObjectNode line) {
    Who who = new Who(partnership, new PersonId(take(line, "by")));
    if (line.has("call")) {
      call(who, line);
    } else if (line.has("at")) {
      atMeeting(who, take(line, "at"), Form.of(line));
    } else if (line.has("refer")) {
      line.put("type", take(line, "refer"));
      refer(who, Form.of(line));
    } else if (ScriptWork.has(line)) {
      work.play(who, line, this);
    } else if (AccessForms.names().contains(line.path("do").asText())) {
      onAccess(who, Form.of(line));
    } else {
      onCase(who, Form.of(line));
    }
  }

  private void refer(Who who, Form form) {
    Command.Refer referral = CaseForms.referral(form, framework);
    Terms terms = TermsOf.of(form);
    form.done();
    CaseView view = done(casework.cases().refer(who, referral, terms));
    named.put("$case", view.reference());
  }

  private void onCase(Who who, Form form) {
    Command.OnCase command = CaseForms.read(form, framework);
    Terms terms = TermsOf.of(form);
    form.done();
    done(casework.cases().on(who, reference(), command, terms));
  }

  private void onAccess(Who who, Form form) {
    Command.OnAccess command = AccessForms.read(form);
    Terms terms = TermsOf.of(form);
    form.done();
    done(casework.access().on(who, reference(), command, terms));
  }

  private void call(Who who, ObjectNode line) {
    String body = take(line, "call");
    String as = take(line, "as");
    Form form = Form.of(line);
    Command.CallMeeting calls = MeetingForms.call(form, body);
    Terms terms = TermsOf.of(form);
    form.done();
    MeetingView view =
        done(casework.meetings().call(who, body, calls.startsAt(), calls.mode(), terms));
    named.put(as, view.standing().meeting());
    bodies.put(as, body);
  }

  private void atMeeting(Who who, String as, Form form) {
    Command.OnMeeting command = MeetingForms.read(form, framework);
    Terms terms = TermsOf.of(form);
    form.done();
    PackOf.OfMeeting of = meeting(as);
    MeetingView view = done(casework.meetings().on(who, of.body(), of.meeting(), command, terms));
    view.standing().items().stream()
        .reduce((first, second) -> second)
        .ifPresent(item -> named.put("$item", item.item()));
  }

  @Override
  public String reference() {
    return name("$case");
  }

  @Override
  public PackOf.OfMeeting meeting(String as) {
    return new PackOf.OfMeeting(Optional.ofNullable(bodies.get(as)).orElse(""), name(as));
  }

  private String name(String of) {
    return Optional.ofNullable(named.get(of))
        .orElseThrow(() -> new IllegalStateException(of + " is not there yet"));
  }

  private static String take(ObjectNode line, String name) {
    JsonNode taken = line.remove(name);
    if (taken == null) {
      throw new IllegalStateException(name + " is missing");
    }
    return taken.asText();
  }

  static <T> T done(Outcome<T> outcome) {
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
