package org.candour.config.paths;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.config.PolicyFixtures.parse;
import static org.candour.config.paths.CaseDriver.REVIEW;
import static org.candour.config.paths.CaseDriver.text;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.OnDate;
import org.candour.engine.AccessEngine;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.family.Family;
import org.junit.jupiter.api.Test;

/** The policy is a partnership's own version 4, which says nothing of several subjects. */
class SeveralSubjectsTest {
  private static final Framework POLICY =
      parse(
          """
      partnership: northshire
      name: Northshire
      version: 4
      in force from: 2026-01-01
      changes: None.
      documents: { Handbook: Northshire Handbook }
      calendar: { bank holidays: england-and-wales, day of receipt: day 0 }
      tags: { local-authority: the council, police: the police, business-unit: the business unit }
      agencies:
        council: { name: Northshire Council, is: local-authority }
        force: { name: Northshire Constabulary, is: police }
      posts:
        manager: { name: Manager, is: business-unit }
      facts:
        child-name: { name: Name, takes: short text }
        born: { name: Date of birth, takes: date }
        incident-on: { name: Date of the incident, takes: date, personal: no }
        died: { name: Died, takes: yes or no, personal: no }
        in-care: { name: In care, takes: yes or no, personal: no }
      case duties:
        notice:
          duty: Death in care notified
          who: manager
          when: { all of: [{ fact: died }, { fact: in-care }] }
          rule: NS-G-01
          within: 5 days
          of: incident-on
      reviews:
        appraisal:
          name: Appraisal
          concept: rapid review
          rule: NS-G-01
          says: Cases are appraised.
          cites: Handbook
          level: refuse
          for: { born: born, on: incident-on, under age: 18, words: The person was a child, if not known: yes }
          otherwise: Refer an adult to the adults board.
          tests:
            care: { name: Death in care, rule: NS-G-01, strength: must meet, all of: [{ fact: died }, { fact: in-care }] }
          referral: { rule: NS-G-01, facts: [child-name, born, incident-on, died, in-care] }
          steps:
            returns: { duty: Return sent, who: each involved agency, rule: NS-G-01, within: 5 days, of: referral }
            check: { duty: Death checked, who: manager, rule: NS-G-01, asks: { died: { must be: yes, rule: NS-G-01 } } }
      """);
  private static final Value YES = new Value.YesNo(true);
  private static final Value NO = new Value.YesNo(false);
  private static final String SIBLING = "relative-1";

  private static Value day(String day) {
    return new Value.Moment(new OnDate(LocalDate.parse(day)));
  }

  private static CaseDriver referred(Value died, Value inCare) {
    CaseDriver driver =
        CaseDriver.of(POLICY).post("manager").worksFor("officer", "force").by("manager");
    driver.refers(
        "appraisal",
        "council",
        Map.of(
            "child-name",
            text("Jayden Reed"),
            "born",
            day("2020-05-01"),
            "incident-on",
            day("2026-03-01"),
            "died",
            died,
            "in-care",
            inCare),
        Map.of());
    return driver;
  }

  private static JournalEvent relative(String id, String name, String born) {
    return new FamilyEvent.RelativeAdded(id, Map.of("name", text(name), "born", day(born)));
  }

  private static CaseDriver withTwin(CaseDriver driver, Map<String, Value> facts) {
    return driver.does(
        relative(SIBLING, "Kayden Reed", "2020-05-01"),
        new FamilyEvent.SubjectRecorded(SIBLING, facts));
  }

  private static StepStatus notice(CaseDriver driver) {
    return driver.assessment().caseDuties().orElseThrow().step("notice").orElseThrow();
  }

  private static JournalEvent notified() {
    return new ProgressEvent.StepDone(
        ReviewType.OF_CASE, "notice", Optional.empty(), Optional.empty(), Map.of());
  }

  @Test
  void one_childs_death_and_anothers_care_are_not_a_death_in_care() {
    CaseDriver driver = withTwin(referred(YES, NO), Map.of("died", NO, "in-care", YES));

    assertThat(notice(driver).state()).isEqualTo(StepStatus.State.NOT_ASKED);
    assertThat(driver.assessment().reviews().get(0).tests().get(0).finding().answer())
        .isEqualTo(Answer.NO);
  }

  @Test
  void an_unanswered_fact_is_unknown_unless_it_is_about_the_incident() {
    Facts twin =
        withTwin(referred(YES, YES), Map.of())
            .assessment()
            .facts()
            .bySubject()
            .getOrDefault(SIBLING, Facts.none());

    assertThat(twin.of("died")).isEqualTo(new Value.NotKnown());
    assertThat(twin.of("incident-on")).isEqualTo(day("2026-03-01"));
  }

  @Test
  void a_sibling_who_dies_later_is_owed_a_notice_with_its_own_date() {
    CaseDriver driver = withTwin(referred(YES, YES), Map.of("died", NO, "in-care", YES));
    assertThat(notice(driver).subjects()).containsExactly(Family.SUBJECT);
    driver.does(notified());
    assertThat(notice(driver).state()).isEqualTo(StepStatus.State.MET);

    driver
        .on("2026-04-15")
        .does(
            new FamilyEvent.SubjectRecorded(
                SIBLING, Map.of("died", YES, "incident-on", day("2026-04-15"))));

    assertThat(notice(driver).state()).isEqualTo(StepStatus.State.OPEN);
    assertThat(notice(driver).subjects()).containsExactly(SIBLING);
    assertThat(notice(driver).due().get(0).day()).contains(LocalDate.of(2026, 4, 20));
    assertThat(driver.caseFile().contacts().person(SIBLING)).isEmpty();
    assertThat(notice(driver.does(notified())).state()).isEqualTo(StepStatus.State.MET);
  }

  @Test
  void a_death_in_the_family_details_counts_until_the_subject_is_withdrawn() {
    CaseDriver driver = withTwin(referred(NO, NO), Map.of("died", NO, "in-care", YES));

    driver.does(new FamilyEvent.FamilyMemberChanged(SIBLING, Map.of("died-on", day("2026-03-02"))));
    assertThat(notice(driver).subjects()).containsExactly(SIBLING);

    driver.does(new FamilyEvent.SubjectWithdrawn(SIBLING));
    assertThat(notice(driver).state()).isEqualTo(StepStatus.State.NOT_ASKED);
  }

  @Test
  void a_mother_is_pointed_to_a_separate_referral() {
    CaseDriver driver = referred(NO, NO).does(relative(SIBLING, "Ann Reed", "1990-01-01"));

    assertThat(driver.refused(new FamilyEvent.SubjectRecorded(SIBLING, Map.of())))
        .contains("Refer an adult to the adults board.", "separate referral")
        .doesNotContain("Ann");
  }

  @Test
  void refuses_a_name_as_a_fact_a_future_date_and_the_first_subject() {
    CaseDriver driver = withTwin(referred(NO, NO), Map.of());

    assertThat(
            driver.refused(
                new FamilyEvent.SubjectRecorded(SIBLING, Map.of("child-name", text("Al")))))
        .contains("child-name");
    assertThat(
            driver.refused(
                new FamilyEvent.SubjectRecorded(SIBLING, Map.of("incident-on", day("2030-01-01")))))
        .contains("Date of the incident");
    assertThat(driver.refused(new FamilyEvent.SubjectWithdrawn(Family.SUBJECT)))
        .contains("first subject");
  }

  @Test
  void twins_are_two_people() {
    CaseSubject both = CaseSubject.of(withTwin(referred(NO, NO), Map.of()).assessment().facts());

    assertThat(both.label()).isEqualTo("Jayden Reed and Kayden Reed");
    assertThat(both.everyone().get(0).mayBeSamePerson(both.everyone().get(1))).isFalse();
  }

  @Test
  void twelve_unrelated_people_are_all_stored_for_lists() {
    CaseDriver driver = referred(NO, NO);
    for (int number = 1; number < 12; number++) {
      String id = Family.relativeId(number);
      driver.does(
          relative(id, "Resident Smith" + number, "2012-01-01"),
          new FamilyEvent.SubjectRecorded(id, Map.of()));
    }
    CaseSubject all = CaseSubject.of(driver.assessment().facts());

    assertThat(all.label()).isEqualTo("Jayden Reed and 11 others");
    assertThat(CaseSubject.parse(all.serialise())).isEqualTo(all);
  }

  @Test
  void an_agency_sees_who_each_subject_is_and_nothing_more() {
    CaseDriver driver =
        withTwin(referred(NO, NO), Map.of("died", YES, "in-care", YES))
            .does(new AgencyEvent.AgenciesNamed(REVIEW, Set.of("force")));

    Facts seen =
        AccessEngine.visibleTo(driver.caseFile(), driver.assessment(), new PersonId("officer"))
            .assessment()
            .facts();

    assertThat(CaseSubject.of(seen).displayText())
        .isEqualTo("Jayden Reed, born 1 May 2020; Kayden Reed, born 1 May 2020");
    assertThat(seen.bySubject().values())
        .allMatch(person -> person.of("in-care") instanceof Value.NotKnown);
  }

  @Test
  void a_step_reads_each_subjects_own_answer_and_takes_none_for_them_all() {
    CaseDriver driver = withTwin(referred(NO, NO), Map.of("died", NO));
    assertThat(driver.refused(checked(Map.of()))).contains("for each subject");

    driver.does(new FamilyEvent.SubjectRecorded(SIBLING, Map.of("died", YES)));
    assertThat(driver.refused(checked(Map.of("died", YES))))
        .contains("Each subject has their own answer");
    assertThat(driver.does(checked(Map.of())).facts().of("died")).isEqualTo(NO);
  }

  private static JournalEvent checked(Map<String, Value> answers) {
    return new ProgressEvent.StepDone(REVIEW, "check", Optional.empty(), Optional.empty(), answers);
  }
}
