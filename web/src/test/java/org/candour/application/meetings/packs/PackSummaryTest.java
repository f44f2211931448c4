package org.candour.application.meetings.packs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.PageEvents.day;
import static org.candour.web.PageEvents.relativeAdded;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.papers.DeclaredMeanings;
import org.candour.application.cases.papers.PaperSubjects;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.PlainPassages;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.ProceedingsEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.time.OnDate;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.referrals.CaseReferral;
import org.candour.engine.reports.ProceedingsUpdate;
import org.candour.engine.validation.Journal;
import org.candour.web.CasePageFixture;
import org.junit.jupiter.api.Test;

/** Is in this module because it needs a case under a bundled framework. */
class PackSummaryTest {
  @Test
  void warns_of_an_earlier_national_date() {
    Value aware = day("2026-02-12");
    CaseView view =
        CasePageFixture.withStep("mk-together", "national-panel-outcome")
            .referredWith(Map.of("incident-on", aware, "council-aware", aware))
            .view();
    assertThat(row(view, "National deadline")).contains("5 March 2026");
  }

  @Test
  void gives_present_safety_only_while_no_later_death_is_recorded() {
    CasePageFixture fixture =
        CasePageFixture.rapidReview().referredWith(Map.of("died", new Value.YesNo(false)));
    assertThat(safety(fixture.with(died(true)))).isEqualTo("Not recorded since the death");
    assertThat(safety(fixture.with(died(false)))).startsWith("Invented");
    assertThat(safety(fixture.referredWith(Map.of())))
        .as("referred after it")
        .startsWith("Invented");

    fixture
        .referredWith(Map.of("died", new Value.YesNo(false)))
        .with(
            relativeAdded("relative-1", "Jo Reed"),
            new FamilyEvent.SubjectRecorded("relative-1", Map.of()));
    assertThat(safety(fixture.with(died(true))))
        .as("while a sibling lives")
        .startsWith("Invented")
        .endsWith(", before the death");
  }

  @Test
  void gives_the_present_safety_that_was_received_last_whenever_it_joined_the_case() {
    assertThat(safety(referredAgainOn(LocalDate.of(2026, 2, 28)))).startsWith("Invented");
    assertThat(safety(referredAgainOn(LocalDate.of(2026, 3, 15))))
        .startsWith("At " + RestrictedWords.MARKER);
  }

  @Test
  void gives_the_business_units_update_on_proceedings_after_the_referrals_answer() {
    CaseView view =
        CasePageFixture.rapidReview()
            .with(
                new ProceedingsEvent.ProceedingsUpdated(
                    Map.of(
                        "proceedings-title",
                        new Value.Text("Inquest"),
                        "proceedings-position",
                        new Value.Text("Adjourned."),
                        "proceedings-contact",
                        new Value.Text("A clerk"))))
            .view();

    assertThat(row(view, "Parallel proceedings"))
        .startsWith("Invented")
        .endsWith("Inquest: Adjourned. Business unit, as at 16 Mar 2026");
  }

  private static CasePageFixture referredAgainOn(LocalDate received) {
    CasePageFixture fixture =
        CasePageFixture.rapidReview().referredWith(Map.of("died", new Value.YesNo(false)));
    return fixture.with(
        new FurtherReferralEvent.ReferralAdded(
            "review-1",
            "R-AAAA-AAAA",
            fixture.framework.version(),
            fixture.type.id(),
            fixture.view().assessment().reviews().get(0).agency(),
            new OnDate(received),
            Map.of("present-safety", new Value.Text("At Quince Lane."))));
  }

  private static ReviewEvent died(boolean died) {
    return new ReviewEvent.FactsRecorded(Map.of("died", new Value.YesNo(died)));
  }

  private static String safety(CasePageFixture fixture) {
    return row(fixture.view(), "Safety");
  }

  private static String row(CaseView view, String label) {
    List<PackedPart> referrals =
        Stream.concat(
                view.referrals().all().stream().map(CaseReferral::sequence),
                ProceedingsUpdate.in(Journal.of(view.history())).stream()
                    .map(update -> update.entry().sequence()))
            .map(
                sequence ->
                    new PackedPart(
                        view.id() + "/" + sequence,
                        view.id(),
                        "",
                        "",
                        "",
                        "",
                        List.of(),
                        Optional.empty()))
            .toList();
    PackSummary summary =
        new PackSummary(
            view,
            view.assessment().reviews().get(0),
            CasePageFixture.NOW,
            List.of(),
            referrals,
            PaperSubjects.of(view, view.history(), DeclaredMeanings.current(view.frameworks())),
            new RestrictedWords(Set.of(), Set.of("quince lane"), Set.of()));
    return summary.passages(Map.of()).stream()
        .filter(Passage.Labelled.class::isInstance)
        .flatMap(passage -> ((Passage.Labelled) passage).rows().stream())
        .filter(row -> row.label().equals(label))
        .flatMap(
            row ->
                Stream.concat(
                    row.passages().stream().flatMap(PlainPassages::texts),
                    Stream.of(row.note()).filter(note -> !note.isEmpty())))
        .collect(Collectors.joining(" "));
  }
}
