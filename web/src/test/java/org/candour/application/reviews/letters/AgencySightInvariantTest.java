package org.candour.application.reviews.letters;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.config.BundledFrameworks;
import org.candour.document.write.pdf.Letterhead;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.validation.KnownEntry;
import org.candour.web.CasePageFixture;
import org.candour.web.cases.family.PeopleConcerned;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * An agency sees everyone whom it is asked about, and no hidden address, online and in its request
 * letter. This holds in every bundled framework and in the template.
 */
@DisplayName("What an agency is given to search for")
class AgencySightInvariantTest {
  private static final String REVIEW = "review-1";
  private static final String HOME = "12 Orchard Row";
  private static final String REFUGE = "4 Quince Lane";
  private static final String NHS = "943 476 5919";
  private static final Value YES = new Value.YesNo(true);

  /** A case in which one agency has been asked for a return. */
  record Asked(CasePageFixture fixture, String step, String agency, PersonId contact) {
    Asked add(int number, String name, Map<String, Value> more) {
      Map<String, Value> details = new HashMap<>(more);
      details.put(FamilyFields.NAME, text(name));
      fixture.with(new FamilyEvent.RelativeAdded(Family.relativeId(number), details));
      return this;
    }

    AgencyReturn owed() {
      return AgencyReturn.find(fixture.view().assessment(), REVIEW, step, agency).orElseThrow();
    }

    void sendReturn() {
      Step.Obligation duty = owed().duty();
      Optional<String> full = duty.answers().stream().map(Option::id).findFirst();
      Facts facts = fixture.view().assessment().facts();
      List<PathwayQuestion> questions =
          duty.questions().stream().filter(asked -> asked.applies(full.orElse(""), facts)).toList();
      fixture.reported(
          new ProgressEvent.StepDone(
              REVIEW,
              step,
              Optional.of(agency),
              full,
              CasePageFixture.answers(questions, 0, true)));
    }

    long ask(QuestionEvent.Cause cause) {
      LocalDate today = LondonTime.dayOf(CasePageFixture.NOW);
      Map<String, Value> words = Map.of(QuestionEvent.QuestionAsked.TEXT, text("Please look."));
      fixture.with(new QuestionEvent.QuestionAsked(REVIEW, step, agency, today, cause, words));
      return fixture
          .caseFile()
          .journal()
          .activeEntries(QuestionEvent.QuestionAsked.class)
          .mapToLong(KnownEntry::sequence)
          .max()
          .orElseThrow();
    }

    String online() {
      CaseView view = fixture.seenBy(contact);
      return PeopleConcerned.of(view).everyone().toString();
    }

    Optional<String> letter() {
      CaseView view = fixture.view();
      return RequestLetter.of(
              view,
              fixture.caseFile(),
              view.assessment(),
              owed(),
              LondonTime.dayOf(CasePageFixture.NOW))
          .map(
              letter ->
                  letter
                      .paper(
                          new Letterhead("The partnership", List.of(), Optional.empty()),
                          Optional.empty(),
                          LondonTime.dayOf(CasePageFixture.NOW))
                      .toString());
    }

    List<String> bothWays() {
      return List.of(online(), letter().orElseThrow());
    }

    @Override
    public String toString() {
      return fixture.toString();
    }
  }

  private static Value text(String text) {
    return new Value.Text(text);
  }

  private static final List<Asked> ASKED = oneOfEachPolicy().toList();

  static Stream<Asked> policies() {
    return ASKED.stream()
        .map(each -> new Asked(each.fixture().copy(), each.step(), each.agency(), each.contact()));
  }

  private static Stream<Asked> oneOfEachPolicy() {
    return Stream.concat(
            Stream.of("mk-together", "kent", "dudley", "stockport")
                .map(id -> BundledFrameworks.framework(new PartnershipId(id))),
            Stream.of(CasePageFixture.policy(CasePageFixture.templateText("children-and-adults"))))
        .map(
            framework ->
                framework.caseTypes().stream()
                    .flatMap(type -> CasePageFixture.of(framework, type).stream())
                    .map(AgencySightInvariantTest::asked)
                    .flatMap(Optional::stream)
                    .findFirst()
                    .orElseThrow());
  }

  private static Optional<Asked> asked(CasePageFixture fixture) {
    Map<Meaning, String> typed =
        Map.of(
            Meaning.SUBJECT_NAME,
            "Ivy Reed",
            Meaning.SUBJECT_OTHER_NAMES,
            "Ivy Marsh",
            Meaning.SUBJECT_ADDRESS,
            HOME,
            Meaning.SUBJECT_NHS_NUMBER,
            NHS);
    Map<String, Value> facts = new HashMap<>();
    fixture.framework.facts().values().stream()
        .filter(fact -> typed.containsKey(fact.meaning()))
        .forEach(fact -> facts.put(fact.id(), text(typed.get(fact.meaning()))));
    fixture.referredWith(facts).onReferral(new ReviewEvent.FactsRecorded(facts)).advance();
    if (fixture.framework.factMeaning(Meaning.SUBJECT_ADDRESS).isEmpty()) {
      fixture.with(
          new FamilyEvent.FamilyMemberChanged(
              Family.SUBJECT, Map.of(FamilyFields.ADDRESS, text(HOME))));
    }
    String referrer = fixture.view().assessment().reviews().get(0).agency();
    return AgencyReturn.in(fixture.view().assessment()).stream()
        .filter(
            owed ->
                owed.takesQuestions() && owed.status().isOwed() && !owed.agency().equals(referrer))
        .findFirst()
        .map(
            owed -> {
              PersonId contact = fixture.contactFor(owed.agency());
              if (!fixture.framework.access().declarations().isEmpty()) {
                fixture.declare(contact);
              }
              return new Asked(fixture, owed.duty().id(), owed.agency(), contact)
                  .add(
                      1,
                      "Dean Reed",
                      Map.of(
                          FamilyFields.HOUSEHOLD, YES, FamilyFields.NOTE, text("A private note")));
            });
  }

  private static Map<String, Value> inRefuge() {
    return Map.of(
        FamilyFields.ADDRESS,
        text(REFUGE),
        FamilyFields.DO_NOT_CONTACT,
        YES,
        FamilyFields.HIDE_ADDRESS,
        YES);
  }

  @ParameterizedTest
  @MethodSource("policies")
  void is_everyone_with_the_household_and_nhs_number_but_no_hidden_address(Asked asked) {
    assertThat(asked.fixture().type.referral().facts())
        .contains(
            asked.fixture().framework.factMeaning(Meaning.SUBJECT_NHS_NUMBER).orElseThrow().id());
    asked
        .add(2, "Petra Reed", inRefuge())
        .add(3, "Una Reed", Map.of(FamilyFields.ADDRESS, text("9 Far Hill")));
    asked
        .fixture()
        .with(
            new AgencyEvent.AgenciesAsked(
                REVIEW,
                asked.step(),
                Set.of(asked.agency()),
                Optional.empty(),
                false,
                Map.of(
                    AgencyEvent.AgenciesAsked.WORDS,
                    text("Ivy was hurt at " + REFUGE + " in March."))));

    assertThat(asked.bothWays())
        .allSatisfy(
            given ->
                assertThat(given)
                    .contains(
                        "Ivy Reed", "Petra Reed", "Una Reed", "9 Far Hill", "Address withheld")
                    .contains(
                        "NHS number "
                            + NHS
                            + ". "
                            + HOME
                            + ". In the household at the time: Dean Reed")
                    .doesNotContain("Quince", "A private note"));
    assertThat(asked.letter().orElseThrow())
        .contains("Ivy was hurt at", "Do not contact")
        .doesNotContain("Invented");
    assertThat(
            asked
                .fixture()
                .seenBy(asked.contact())
                .family()
                .member("relative-1")
                .orElseThrow()
                .address())
        .isEmpty();

    asked.add(
        4,
        "Wyn Reed",
        Map.of(
            FamilyFields.HOUSEHOLD,
            YES,
            FamilyFields.DO_NOT_CONTACT,
            YES,
            FamilyFields.HIDE_ADDRESS,
            YES));
    assertThat(asked.bothWays())
        .allSatisfy(given -> assertThat(given).contains("Wyn Reed").doesNotContain("Orchard"));
  }

  @ParameterizedTest
  @MethodSource("policies")
  void stops_at_its_return_and_moves_on_only_with_a_request_to_search_again(Asked asked) {
    asked.sendReturn();
    asked
        .add(2, "Petra Reed", inRefuge())
        .add(3, "Una Reed", Map.of(FamilyFields.ADDRESS, text("9 Far Hill")));
    asked.ask(QuestionEvent.Cause.PERSON);
    assertThat(asked.online()).contains("Dean Reed").doesNotContain("Petra", "Una");
    assertThat(asked.letter()).isEmpty();

    long request = asked.ask(QuestionEvent.Cause.SEARCH);
    asked.add(4, "Wyn Reed", Map.of());
    assertThat(asked.bothWays())
        .allSatisfy(
            given ->
                assertThat(given)
                    .contains("Ivy Reed", "Dean Reed", "Petra Reed", "Una Reed", "9 Far Hill")
                    .doesNotContain("Quince", "Wyn"));
    assertThat(asked.letter().orElseThrow())
        .contains(
            "we have added Petra Reed and Una Reed.",
            "Do not contact Petra Reed.",
            "Una Reed, note=New",
            "Dean Reed, note=,",
            "Ivy Reed, note=,");

    asked
        .fixture()
        .with(new QuestionEvent.QuestionWithdrawn(REVIEW, asked.step(), asked.agency(), request));
    assertThat(asked.online()).contains("Dean Reed").doesNotContain("Petra");
  }

  @Test
  void in_a_letter_leaves_out_a_hidden_address_even_for_the_agency_that_gave_it() {
    Asked other =
        policies()
            .filter(
                asked -> asked.fixture().framework.factMeaning(Meaning.SUBJECT_ADDRESS).isPresent())
            .findFirst()
            .orElseThrow();
    String referrer = other.fixture().view().assessment().reviews().get(0).agency();
    Asked asked = new Asked(other.fixture(), other.step(), referrer, other.contact());
    assertThat(asked.letter().orElseThrow()).contains(HOME);

    asked.add(
        2,
        "Wyn Reed",
        Map.of(
            FamilyFields.HOUSEHOLD,
            YES,
            FamilyFields.DO_NOT_CONTACT,
            YES,
            FamilyFields.HIDE_ADDRESS,
            YES));

    assertThat(asked.letter().orElseThrow())
        .contains("Address withheld")
        .doesNotContain("Orchard", "Invented");
  }
}
