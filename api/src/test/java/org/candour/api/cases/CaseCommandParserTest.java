package org.candour.api.cases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;
import org.candour.api.common.json.InvalidRequestException;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.common.command.DecisionCommand;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.config.BundledFrameworks;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.pathway.SkipReason;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.OnDate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The form of a planned day")
class CaseCommandParserTest {
  private final Framework any = BundledFrameworks.all().values().iterator().next();

  private static JsonRequest form(String json) throws IOException {
    return JsonRequest.of((ObjectNode) new ObjectMapper().readTree(json.replace('\'', '"')));
  }

  @Test
  void takes_the_reason_for_skipped_work_with_a_decision() throws IOException {
    String key =
        any.caseTypes().stream()
            .flatMap(type -> SkipReason.of(type).stream())
            .findFirst()
            .orElseThrow()
            .key();
    String decide =
        "{'do': 'decide', 'review': 'r1', 'step': 'p', 'option': 'o', 'answers': {'%s': 'Known.'}}";
    JsonRequest json = form(decide.formatted(key));
    JsonRequest unknown = form(decide.formatted(SkipReason.keyOf("nothing")));

    assertEquals(
        new DecisionCommand.Decide("r1", "p", "o", Map.of(key, new Value.Text("Known."))),
        CaseCommandParser.read(json, any));
    json.validate();
    CaseCommandParser.read(unknown, any);
    assertThrows(InvalidRequestException.class, unknown::validate);
  }

  @Test
  void takes_a_day_or_a_time() throws IOException {
    JsonRequest day = form("{'do': 'plan-day', 'review': 'r1', 'step': 'p', 'on': '2026-04-14'}");
    assertEquals(
        new ProgressCommand.PlanStepDate("r1", "p", new OnDate(LocalDate.parse("2026-04-14"))),
        CaseCommandParser.read(day, any));
    JsonRequest time =
        form("{'do': 'plan-day', 'review': 'r1', 'step': 'p', 'on': '2026-04-14T09:00:00Z'}");
    assertEquals(
        new ProgressCommand.PlanStepDate(
            "r1", "p", new AtInstant(Instant.parse("2026-04-14T09:00:00Z"))),
        CaseCommandParser.read(time, any));
  }

  @Test
  void takes_an_unborn_subject_and_a_pasted_address_in_a_referral() throws IOException {
    JsonRequest json =
        form(
            "{'type': 'rapid', 'agency': 'police', 'referrer': {'email': 'o’neill@council.example;'}, 'subject': {'status': 'unborn', 'born': '2027-03-20'}}");

    ReferralCommand.Refer referral = CaseCommandParser.referral(json, any);

    json.validate();
    assertEquals("unborn", referral.family().orElseThrow().subject().get("status").displayText());
    assertEquals(
        "20 March 2027", referral.family().orElseThrow().subject().get("born").displayText());
    assertEquals(
        "o'neill@council.example",
        Referrer.detail(referral.answers(), Referrer.EMAIL).orElseThrow());
  }

  @Test
  void requires_an_answer_about_the_address_with_a_mark() throws IOException {
    String mark = "{'do': 'add-relative', 'details': {'name': 'Ann', 'do-not-contact': true%s}}";
    JsonRequest unanswered = form(mark.formatted(""));

    JsonRequest answered = form(mark.formatted(", 'hide-address': false"));

    CaseCommandParser.read(unanswered, any);

    CaseCommandParser.read(answered, any);

    assertThrows(InvalidRequestException.class, unanswered::validate);

    answered.validate();
  }

  @Test
  void needs_no_version_check_so_that_a_plan_never_conflicts() {
    ProgressCommand.PlanStepDate plan =
        new ProgressCommand.PlanStepDate("r1", "p", new OnDate(LocalDate.of(2026, 4, 14)));
    assertFalse(plan.requiresVersionCheck());
    assertTrue(CaseCommandParser.names().contains("plan-day"));
  }
}
