package org.candour.config.paths;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.config.PolicyFixtures.parse;
import static org.candour.config.paths.CaseDriver.day;
import static org.candour.config.paths.CaseDriver.no;
import static org.candour.config.paths.CaseDriver.text;
import static org.candour.config.paths.CaseDriver.yes;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.candour.application.cases.Incident;
import org.candour.application.common.identifiers.AnswerMeanings;
import org.candour.application.common.identifiers.CaseIdentifiers;
import org.candour.config.BundledFrameworks;
import org.candour.config.PolicyFixtures;
import org.candour.config.error.FrameworkError;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.framework.PolicyMeanings;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.Engine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.family.Family;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("sampled")
@DisplayName("What an answer means")
class MeaningTest {
  private static final String POLICY =
      PolicyFixtures.HEADER
          + """
      tags: { business-unit: the business unit }
      agencies:
        council: { name: Northshire Council }
        school: { name: Education }
      posts:
        manager: { name: Manager, is: business-unit }
      facts:
      %s
      reviews:
        appraisal:
          name: Appraisal
          concept: rapid review
          rule: NS-G-01
          says: Cases are appraised.
          cites: Handbook
          level: refuse
          referral: { rule: NS-G-01, facts: [%s] }
          steps:
            returns: { duty: Return sent, who: each involved agency, rule: NS-G-01, within: 5 days, of: referral }
      """;

  private static final String INFORMANT = "name-of-the-person-who-raised-the";

  /** A fact with the id that a bundled framework gives it, and an answer. */
  private record Fact(String id, String takes, Meaning meaning, Value answer) {
    String undeclared() {
      return "%s: { name: %1$s, takes: %s }".formatted(id, takes);
    }

    String declared() {
      return "%s: { name: %1$s, takes: %s, means: %s }".formatted(id, takes, meaning.keyword());
    }

    Fact withId(String other) {
      return new Fact(other, takes, meaning, answer);
    }
  }

  private static final List<Fact> FACTS =
      List.of(
          line("child-name", Meaning.SUBJECT_NAME, "Jayden Reed"),
          line("also-known-as", Meaning.SUBJECT_OTHER_NAMES, "Jay Holt"),
          new Fact("born", "date", Meaning.SUBJECT_BIRTH, day("2020-05-01")),
          line("address", Meaning.SUBJECT_ADDRESS, "4 Mill Lane"),
          line("nhs-number", Meaning.SUBJECT_NHS_NUMBER, "999 000 1111"),
          line("disability", Meaning.SUBJECT_DISABILITY, "Asthma"),
          new Fact("incident-on", "date", Meaning.INCIDENT_DATE, day("2026-02-20")),
          new Fact("died", "yes or no", Meaning.SUBJECT_DIED, yes()),
          new Fact("died-on", "date", Meaning.SUBJECT_DEATH, day("2026-02-23")),
          new Fact("seriously-harmed", "yes or no", Meaning.SUBJECT_HARMED, no()),
          line("mother-name", Meaning.NAME, "Leanne Reed"),
          line("school", Meaning.SCHOOL, "Oakfield"),
          line("course-name", Meaning.OTHER, "First aid"));

  private static Fact line(String id, Meaning meaning, String answer) {
    return new Fact(id, "short text", meaning, text(answer));
  }

  private static String policy(List<Fact> facts, Function<Fact, String> written) {
    return POLICY.formatted(
        facts.stream().map(written).collect(Collectors.joining("\n  ", "  ", "")),
        facts.stream().map(Fact::id).collect(Collectors.joining(", ")));
  }

  /** Refers a case, and asks the school for a return. */
  private static CaseDriver asked(List<Fact> facts, Function<Fact, String> written) {
    CaseDriver driver =
        CaseDriver.of(parse(policy(facts, written)))
            .post("manager")
            .worksFor("teacher", "school")
            .by("manager");
    driver.refers(
        "appraisal",
        "council",
        facts.stream().collect(Collectors.toMap(Fact::id, Fact::answer)),
        Map.of());
    return driver.does(driver.agencies("school"));
  }

  private static Set<String> readBySchool(CaseFile file, Instant now) {
    Assessment whole = Engine.assess(file, now, now);
    return AccessEngine.visibility(file, whole, new PersonId("teacher"))
        .of(whole)
        .assessment()
        .facts()
        .values()
        .values()
        .stream()
        .map(Value::displayText)
        .collect(Collectors.toSet());
  }

  private static CaseIdentifiers sought(CaseFile file) {
    return CaseIdentifiers.of(
        "", file.journal(), Map.of(), new AnswerMeanings(file.frameworks().versions()));
  }

  /** Returns what is concluded from the facts of a case that also has a living twin. */
  private static List<Object> conclusions(List<Fact> asked, Function<Fact, String> written) {
    CaseDriver driver = asked(asked, written);
    CaseFile alone = driver.caseFile();
    driver.does(
        new FamilyEvent.RelativeAdded("relative-1", Map.of("name", text("Kayden Reed"))),
        new FamilyEvent.SubjectRecorded("relative-1", Map.of()));
    Facts facts = driver.facts();
    Framework framework = alone.frameworks().versions().get(0);
    return List.of(
        readBySchool(alone, driver.now()),
        sought(alone),
        CaseSubject.of(facts),
        Family.of(driver.journal(), Instant.MAX).withFacts(facts, framework).members(),
        facts.bySubject().values().stream()
            .map(Incident::new)
            .map(
                incident ->
                    List.of(
                        incident.harm(),
                        incident.date(),
                        incident.facts().dateOf(Meaning.SUBJECT_DEATH)))
            .toList());
  }

  /** Each fact takes the id of the next, so that every id suggests the wrong meaning. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void does_not_depend_on_the_id_of_a_question_that_declares_it(boolean misleading) {
    List<Fact> renamed = new ArrayList<>();
    for (int i = 0; i < FACTS.size(); i++) {
      String id = misleading ? FACTS.get((i + 1) % FACTS.size()).id() : "cwestiwn-" + (99 - i);
      renamed.add(FACTS.get(i).withId(id));
    }

    assertThat(conclusions(renamed, Fact::declared))
        .isEqualTo(conclusions(FACTS, Fact::undeclared));
  }

  @Test
  void decides_what_an_asked_agency_reads_and_what_the_name_check_looks_for() {
    CaseDriver driver = asked(FACTS, Fact::declared);

    assertThat(readBySchool(driver.caseFile(), driver.now()))
        .containsExactlyInAnyOrder(
            "Jayden Reed", "Jay Holt", "1 May 2020", "4 Mill Lane", "999 000 1111");
    assertThat(sought(driver.caseFile()).names())
        .containsExactlyInAnyOrder("Jayden Reed", "Jay Holt", "Leanne Reed");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        INFORMANT,
        "who-raised-the-concern",
        "previous-names",
        "surname",
        "name-of-the-deceased",
        "name-of-the-childs-father",
        "partner-also-known-as",
        "enwr-fam"
      })
  void if_undeclared_and_unclear_is_hidden_from_agencies_looked_for_and_queried(String id) {
    List<Fact> facts = List.of(FACTS.get(0), line(id, Meaning.NAME, "Una Vane"));
    CaseDriver driver = asked(facts, Fact::undeclared);

    assertThat(readBySchool(driver.caseFile(), driver.now())).containsExactly("Jayden Reed");
    assertThat(CaseSubject.of(driver.facts()).names()).containsExactly("Jayden Reed");
    assertThat(sought(driver.caseFile()).names()).contains("Una Vane");
    assertThat(PolicyFixtures.read(policy(facts, Fact::undeclared)).warnings())
        .extracting(warning -> warning.kind() + " " + warning.location().path())
        .containsExactly("NO_MEANING facts." + id);
    assertThat(PolicyFixtures.read(policy(facts, Fact::declared)).warnings()).isEmpty();
  }

  @Test
  void when_it_is_corrected_changes_for_a_case_on_the_earlier_version() {
    Fact mistaken = line(INFORMANT, Meaning.SUBJECT_OTHER_NAMES, "Una Vane");
    CaseDriver driver = asked(List.of(FACTS.get(0), mistaken), Fact::declared);
    CaseFile before = driver.caseFile();
    Framework corrected =
        parse(
            policy(List.of(FACTS.get(0), line(INFORMANT, Meaning.NAME, "")), Fact::declared)
                .replace("version: 1", "version: 2")
                .replace("2026-01-01", "2026-06-01"));
    CaseFile after =
        new CaseFile(
            before.subject(),
            before.journal(),
            new FrameworkHistory(List.of(before.frameworks().versions().get(0), corrected)),
            before.calendar(),
            before.appointments());

    assertThat(readBySchool(before, driver.now())).contains("Una Vane");
    assertThat(readBySchool(after, driver.now())).containsExactly("Jayden Reed");
  }

  private static List<String> errors(Kind kind, String yaml) {
    List<FrameworkError> errors = PolicyFixtures.read(yaml).frameworkErrors();
    assertThat(errors).extracting(FrameworkError::kind).containsExactly(kind);
    return errors.stream().map(FrameworkError::message).toList();
  }

  @Test
  void must_suit_the_type_of_answer() {
    assertThat(
            errors(
                Kind.WRONG_MEANING,
                policy(List.of(line("when", Meaning.SUBJECT_BIRTH, "")), Fact::declared)))
        .containsExactly(
            "“when” cannot be “date of birth of the subject”, which needs a date as its answer.");
  }

  @Test
  void of_the_subject_must_be_a_fact() {
    String question =
        "asks: { enw: { name: Enw, takes: short text, means: name of the subject } }, facts: [";

    assertThat(
            errors(Kind.WRONG_MEANING, policy(FACTS, Fact::declared).replace("facts: [", question)))
        .containsExactly(
            "“Enw” cannot be “name of the subject”, which needs a case detail rather than a question on one form.");
  }

  @Test
  void that_a_subject_has_only_once_is_not_asked_twice_by_one_referral() {
    List<Fact> facts = List.of(FACTS.get(0), line("enw", Meaning.SUBJECT_NAME, ""));

    assertThat(errors(Kind.MEANING_TWICE, policy(facts, Fact::declared)))
        .containsExactly(
            "One referral asks for “enw” and “child-name”, and both are “name of the subject”.");
  }

  @Test
  void if_undeclared_is_not_guessed_from_the_capitals_of_a_narrative() {
    List<Fact> facts =
        List.of(
            new Fact("enwau-blaenorol", "text", Meaning.NAME, text("Rhys ap Siôn; Rhys Vane")),
            new Fact("hanes", "text", Meaning.OTHER, text("Roedd e yn yr ysbyty.")));

    assertThat(sought(asked(facts, Fact::undeclared).caseFile()).names()).isEmpty();
  }

  @Test
  void if_undeclared_in_a_list_is_looked_for_and_queried() {
    List<Fact> facts =
        List.of(
            new Fact(
                "teulu",
                "",
                Meaning.FAMILY,
                new Value.Rows(List.of(Map.of("enw", text("Una Vane"))))));
    Function<Fact, String> written =
        fact -> "teulu: { name: Teulu, repeats: { enw: { name: Enw, takes: short text } } }";

    assertThat(sought(asked(facts, written).caseFile()).names()).containsExactly("Una Vane");
    assertThat(PolicyFixtures.read(policy(facts, written)).warnings())
        .extracting(warning -> warning.location().path())
        .containsExactly("facts.teulu.repeats.enw");
  }

  @ParameterizedTest
  @ValueSource(strings = {"marw", "niwed"})
  void can_be_a_death_for_some_of_a_list_of_answers(String answer) {
    Fact kind = new Fact("math", "", Meaning.SUBJECT_DIED, new Value.Choice(answer));
    String coded =
        "math: { name: Math, one of: { niwed: Niwed, marw: Marw }, means: whether the subject died, yes if: marw }";
    CaseDriver driver =
        asked(List.of(FACTS.get(6), kind), fact -> fact.equals(kind) ? coded : fact.declared());

    assertThat(new Incident(driver.facts()).wasDeath()).isEqualTo(answer.equals("marw"));
    assertThat(sought(driver.caseFile()).deaths()).hasSize(answer.equals("marw") ? 1 : 0);
  }

  @ParameterizedTest
  @MethodSource("org.candour.config.Sample#partnerships")
  void in_each_earlier_bundled_version_is_clear_and_is_what_the_newest_declares(
      PartnershipId partnership) {
    Framework newest = BundledFrameworks.framework(partnership);
    assertThat(newest.facts().values()).isNotEmpty().allMatch(fact -> fact.means().isPresent());
    for (int version = 1; version <= newest.version(); version++) {
      Framework earlier = BundledFrameworks.framework(partnership, version);

      assertThat(new PolicyMeanings(earlier).ambiguousQuestions()).extracting(Field::id).isEmpty();
      assertThat(new PolicyMeanings(earlier).countAmbiguous()).isZero();
      assertThat(earlier.facts().values())
          .filteredOn(fact -> newest.meanings().of(fact.id()).isSingle())
          // Only a declared answer raises a challenge, so an earlier version has no such meaning.
          .filteredOn(fact -> newest.meanings().of(fact.id()) != Meaning.PANEL_DISAGREES)
          .isNotEmpty()
          .allMatch(fact -> fact.meaning() == newest.meanings().of(fact.id()));
    }
  }

  @Test
  void of_a_statutory_outcome_is_queried_until_it_says_which_review_follows() {
    String policy =
        policy(FACTS, Fact::declared)
            + "      decide: { decision: Penderfyniad, who: manager, rule: NS-G-01, if they disagree: not set,"
            + " options: { ie: { name: Adolygiad, counts as: statutory-review%s }, na: { name: Dim, closes: yes } } }\n"
            + "      hold: { duty: Cynnal, who: manager, rule: NS-G-01, after: [{ decide: ie }] }";

    assertThat(PolicyFixtures.read(policy.formatted("")).warnings())
        .extracting(FrameworkError::kind)
        .containsExactly(Kind.NO_KIND_OF_REVIEW);
    assertThat(new PolicyMeanings(parse(policy.formatted(""))).countAmbiguous()).isOne();
    assertThat(PolicyFixtures.read(policy.formatted(", leads to: adult review")).warnings())
        .isEmpty();
  }
}
