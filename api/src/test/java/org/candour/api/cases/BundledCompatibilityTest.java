package org.candour.api.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.candour.api.common.json.InvalidRequestException;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.ProgressCommand;
import org.candour.config.BundledFrameworks;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.tenancy.PartnershipId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** API clients send the ids of a framework, so those ids are as much a contract as the routes. */
@DisplayName("The newest bundled framework, for a client of an earlier version")
class BundledCompatibilityTest {
  private static final Map<String, Framework> LOADED = new HashMap<>();

  /** Ids that version 2 or 3 renamed or moved. The API translates them; see the tests below. */
  private static final List<String> TRANSLATED =
      List.of(
          "dudley/child-rapid-review/care-death-notice",
          "stockport/case-referral/chronologies/chronology/happened-on",
          "stockport/case-referral/chronologies/chronology/recorded-in");

  /**
   * Answers that version 3 began to insist on, because the partnerships' documents do. This list is
   * closed: a later question is optional, only warns, or has an older one as its alternative.
   */
  private static final List<String> COMPULSORY_SINCE_VERSION_3 =
      List.of(
          "dudley/case-file-audit/returns/audit-answers",
          "dudley/case-file-audit/tool-sent/audit-questions",
          "kent/practice-review/reviewer-commissioned/knows-research",
          "kent/practice-review/reviewer-commissioned/knows-reviews",
          "kent/practice-review/reviewer-commissioned/sees-complexity",
          "kent/practice-review/reviewer-commissioned/tells-findings",
          "kent/practice-review/reviewer-commissioned/without-hindsight",
          "kent/rapid-review/reviewer-commissioned/knows-research",
          "kent/rapid-review/reviewer-commissioned/knows-reviews",
          "kent/rapid-review/reviewer-commissioned/sees-complexity",
          "kent/rapid-review/reviewer-commissioned/tells-findings",
          "kent/rapid-review/reviewer-commissioned/without-hindsight",
          "mk-together/single-agency-learning/threshold-considered/of-value");

  /** The service asks this where a framework asks an agency nothing. It is no part of the text. */
  private static final String ADDED_BY_THE_SERVICE = "what-is-known";

  @Test
  void has_every_id_that_the_client_may_send() {
    Set<String> missing = new TreeSet<>();
    for (PartnershipId partnership : BundledFrameworks.partnerships()) {
      Set<String> current = ids(newest(partnership.value()));
      for (int version = 1; version < BundledFrameworks.newestVersion(partnership); version++) {
        boolean inText =
            new String(BundledFrameworks.text(partnership, version), StandardCharsets.UTF_8)
                .contains(ADDED_BY_THE_SERVICE);
        ids(load(partnership.value(), version)).stream()
            .filter(id -> inText || !id.contains(ADDED_BY_THE_SERVICE))
            .filter(id -> !current.contains(id))
            .map(id -> id.replaceFirst(" takes .*", ""))
            .forEach(missing::add);
      }
    }
    assertThat(missing).containsExactlyInAnyOrderElementsOf(TRANSLATED);
  }

  @Test
  void insists_on_no_answer_that_the_client_does_not_send() {
    Set<String> unanswered = new TreeSet<>();
    for (PartnershipId partnership : BundledFrameworks.partnerships()) {
      Map<String, List<PathwayQuestion>> current = forms(newest(partnership.value()));
      for (int version = 1; version < BundledFrameworks.newestVersion(partnership); version++) {
        Framework earlier = load(partnership.value(), version);
        Set<String> known = ids(earlier);
        forms(earlier)
            .forEach(
                (form, released) ->
                    current.getOrDefault(form, List.of()).stream()
                        .filter(
                            question ->
                                isRefusedWithout(question) && !isCovered(question, released))
                        .filter(question -> isAskedOfClient(question, form, known))
                        .forEach(question -> unanswered.add(form + "/" + question.field().id())));
      }
    }
    assertThat(unanswered).containsExactlyInAnyOrderElementsOf(COMPULSORY_SINCE_VERSION_3);
  }

  @Test
  void takes_a_case_duty_under_the_review_that_it_was_once_a_step_of() throws IOException {
    String request = "{'do': 'do-step', 'review': 'review-1', 'step': 'care-death-notice'}";

    assertThat(read(request, newest("dudley")).review()).isEqualTo(ReviewType.OF_CASE);
    assertThat(read(request, load("dudley", 1)).review()).isEqualTo("review-1");
  }

  @Test
  void takes_the_columns_of_a_chronology_by_their_former_ids() throws IOException {
    Framework stockport = newest("stockport");
    String former = "'happened-on': '2026-01-14', 'event': 'A visit', 'recorded-in': 'Diary'";
    String current = "'day': '2026-01-14', 'event': 'A visit', 'source': 'Diary'";

    assertThat(chronology(former, stockport)).isEqualTo(chronology(current, stockport));
    assertThatThrownBy(() -> chronology(current + ", 'happened-on': '2026-01-15'", stockport))
        .as("one of two dates is never dropped silently")
        .isInstanceOf(InvalidRequestException.class);
  }

  @Test
  void takes_a_key_event_that_a_chronology_no_longer_asks_about() throws IOException {
    Framework stockport = newest("stockport");
    Field asked =
        stockport.pathways().stream()
            .flatMap(ReviewType::questions)
            .filter(field -> field.id().equals("chronology"))
            .findFirst()
            .orElseThrow();
    String row = "'day': '2026-01-14', 'event': 'A visit', ";

    assertThat(asked.parts()).noneMatch(part -> part.field().id().equals(Chronology.KEY_EVENT));
    assertThat(chronology(row + "'key-event': true", stockport).values())
        .singleElement()
        .satisfies(answer -> assertThat(asked.validate(answer)).isEmpty());
    assertThatThrownBy(() -> chronology(row + "'main-event': true", stockport))
        .isInstanceOf(InvalidRequestException.class);
  }

  private static Map<String, Value> chronology(String row, Framework framework) throws IOException {
    return read(
            "{'do': 'do-step', 'review': 'review-1', 'step': 'chronologies',"
                + " 'answers': {'chronology': [{"
                + row
                + "}]}}",
            framework)
        .answers();
  }

  private static ProgressCommand.DoStep read(String json, Framework framework) throws IOException {
    JsonRequest jsonRequest =
        JsonRequest.of((ObjectNode) new ObjectMapper().readTree(json.replace('\'', '"')));
    CaseCommand command = CaseCommandParser.read(jsonRequest, framework);
    jsonRequest.validate();
    return (ProgressCommand.DoStep) command;
  }

  private static boolean isRefusedWithout(PathwayQuestion question) {
    return question.isAsked()
        && !question.isNewRequirement()
        && question
            .rule()
            .filter(
                rule ->
                    rule.level() == Enforcement.REFUSE
                        || rule.level() == Enforcement.REFUSE_UNLESS_REASON)
            .isPresent();
  }

  /** A question that is asked only for newer outcomes is never put to an older client. */
  private static boolean isAskedOfClient(PathwayQuestion question, String form, Set<String> known) {
    return question.onlyFor().isEmpty()
        || question.onlyFor().stream()
            .flatMap(
                id ->
                    Stream.of("answer ", "option ", "outcome ").map(kind -> form + "=" + kind + id))
            .anyMatch(known::contains);
  }

  /** Whether the released form made clients answer this question or its alternative. */
  private static boolean isCovered(PathwayQuestion question, List<PathwayQuestion> released) {
    return released.stream()
        .filter(old -> old.rule().isPresent())
        .map(old -> old.field().id())
        .anyMatch(
            id ->
                id.equals(question.field().id())
                    || question.unlessAnswered().filter(id::equals).isPresent());
  }

  /** The questions of every referral and step, by its path. */
  private static Map<String, List<PathwayQuestion>> forms(Framework framework) {
    Map<String, List<PathwayQuestion>> forms = new LinkedHashMap<>();
    for (ReviewType type : framework.pathways()) {
      String path = framework.partnership().value() + "/" + type.id();
      forms.put(path + "/referral", type.referral().questions());
      type.steps().forEach(step -> forms.put(path + "/" + step.id(), step.questions()));
    }
    return forms;
  }

  /** The path of everything that a request can name. */
  private static Set<String> ids(Framework framework) {
    Set<String> ids = new TreeSet<>();
    String root = framework.partnership().value() + "/";
    framework.agencies().keySet().forEach(id -> ids.add(root + "agencies/" + id));
    framework.posts().keySet().forEach(id -> ids.add(root + "posts/" + id));
    framework.duties().keySet().forEach(id -> ids.add(root + "duties/" + id));
    framework.occasions().keySet().forEach(id -> ids.add(root + "occasions/" + id));
    framework.papers().keySet().forEach(id -> ids.add(root + "papers/" + id));
    framework.rules().keySet().forEach(id -> ids.add(root + "rules/" + id));
    framework
        .escalationPaths()
        .forEach(
            (id, path) -> {
              for (int rung = 1; rung <= path.levels().size(); rung++) {
                ids.add(root + "ladders/" + id + "/" + rung);
              }
            });
    framework
        .bodies()
        .forEach(
            (id, constitution) ->
                constitution
                    .body()
                    .seats()
                    .forEach(seat -> ids.add(root + "bodies/" + id + "/" + seat.id())));
    framework.facts().values().forEach(fact -> addField(root + "facts", fact, ids));
    framework
        .appointmentQuestions()
        .values()
        .forEach(ask -> addField(root + "appointments", ask, ids));
    forms(framework)
        .forEach(
            (form, questions) -> {
              ids.add(form);
              questions.forEach(question -> addField(form, question.field(), ids));
            });
    for (ReviewType type : framework.pathways()) {
      for (Step step : type.steps()) {
        outcomes(step)
            .forEach(outcome -> ids.add(root + type.id() + "/" + step.id() + "=" + outcome));
      }
    }
    return ids;
  }

  private static List<String> outcomes(Step step) {
    if (step instanceof Step.Obligation duty) {
      return duty.answers().stream().map(answer -> "answer " + answer.id()).toList();
    }
    if (step instanceof Step.Decision decision) {
      return decision.options().stream().map(option -> "option " + option.id()).toList();
    }
    return ((Step.Endorsement) step)
        .outcomes().stream().map(outcome -> "outcome " + outcome.id()).toList();
  }

  private static void addField(String parent, Field field, Set<String> ids) {
    String path = parent + "/" + field.id();
    // Both kinds are sent as a list of rows.
    FieldKind kind = field.kind() == FieldKind.CHRONOLOGY ? FieldKind.GROUP : field.kind();
    // A person is sent as any line of text.
    ids.add(path + " takes " + (kind == FieldKind.PERSON ? FieldKind.TEXT : kind));
    field.none().ifPresent(none -> ids.add(path + "=none"));
    field.options().forEach(option -> ids.add(path + "=" + option.id()));
    Chronology.acceptedParts(field).forEach(part -> addField(path, part.field(), ids));
  }

  private static Framework newest(String partnership) {
    return load(partnership, BundledFrameworks.newestVersion(new PartnershipId(partnership)));
  }

  private static Framework load(String partnership, int version) {
    return LOADED.computeIfAbsent(
        partnership + version,
        key -> BundledFrameworks.framework(new PartnershipId(partnership), version));
  }
}
