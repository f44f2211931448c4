package org.candour.config.published;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.common.policytext.BundledUpdate;
import org.candour.application.common.policytext.PolicyOrigin;
import org.candour.application.common.policytext.PolicyTextService;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.config.BundledFrameworks;
import org.candour.config.edit.OriginMarker;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlEdits;
import org.candour.config.edit.YamlLayout;
import org.candour.config.review.Departure;
import org.candour.config.review.DraftComparison;
import org.candour.domain.tenancy.PartnershipId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("An update of a bundled framework")
@Tag("sampled")
class BundledUpdatesTest {
  private static final PartnershipId DUDLEY = new PartnershipId("dudley");
  private static final PolicyTextService TEXTS = new YamlPolicyTexts();

  static Stream<Arguments> earlierVersions() {
    return BundledFrameworks.partnerships().stream()
        .flatMap(
            partnership ->
                IntStream.range(1, BundledFrameworks.newestVersion(partnership))
                    .mapToObj(v -> Arguments.of(partnership, v)));
  }

  @ParameterizedTest
  @MethodSource("earlierVersions")
  @Tag("long")
  void adds_every_bundled_change_to_those_of_the_partnership(PartnershipId partnership, int since) {
    YamlEdit rename = new YamlEdit.Put("name", "Our Own Partnership");
    PolicyText own = bundled(partnership, since, rename);

    BundledUpdate update = BundledUpdates.apply(partnership, since, own);

    assertThat(update.conflicts()).isEmpty();
    assertThat(update.notes()).hasSize(BundledFrameworks.newestVersion(partnership) - since);
    assertThat(
            YamlEdits.between(
                layout(rename.applyTo(update.bundled())), layout(update.merged().text())))
        .isEmpty();
    assertThat(TEXTS.errors(partnership, update.merged().text())).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("org.candour.config.Sample#partnerships")
  void from_version_8_keeps_the_partnerships_change_and_asks_for_no_reason(
      PartnershipId partnership) {
    PolicyText own = bundled(partnership, 8, new YamlEdit.Put("name", "Our Own Partnership"));

    BundledUpdate update = BundledUpdates.apply(partnership, 8, own);

    String merged = update.merged().text();
    assertThat(update.conflicts()).isEmpty();
    assertThat(merged).contains("name: Our Own Partnership").doesNotContain("family-contributed");
    assertThat(own.text()).contains("family-contributed");
    assertThat(
            TEXTS.against(
                partnership,
                update.merged(),
                own.text(),
                BundledFrameworks.framework(partnership).inForceFrom()))
        .isEmpty();
    assertThat(DraftComparison.of(own.text(), merged).orElseThrow().departures()).isEmpty();
  }

  @Test
  void asks_for_a_reason_only_for_what_the_partnership_adds_to_the_update() {
    PartnershipId partnership = new PartnershipId("mk-together");
    String own = bundled(partnership, 8).text();
    String newest = BundledUpdates.text(partnership, 9);
    String steps = "reviews.child-rapid-review.steps.";
    String update = new OriginMarker(9, Optional.empty()).applyTo(newest);
    String more =
        new YamlEdit.Remove(steps + "threshold-dispute.options.neither.unless done")
            .applyTo(update);

    assertThat(departures(own, update)).isEmpty();
    assertThat(departures(own, more)).containsExactly("MK-H-06");
    assertThat(departures(own, newest)).as("as its own edit").contains("NA-D-10", "MK-H-06");
  }

  private static List<String> departures(String base, String draft) {
    return DraftComparison.of(base, draft).orElseThrow().departures().stream()
        .map(Departure::rule)
        .toList();
  }

  @Test
  void keeps_a_retired_question_that_the_partnership_asks_again() {
    String question = "reviews.child-rapid-review.referral.asks.lead-agrees";
    PolicyText own = bundled(DUDLEY, 8, new YamlEdit.Remove(question + ".replaced by"));

    BundledUpdate update = BundledUpdates.apply(DUDLEY, 8, own);

    assertThat(update.conflicts())
        .extracting(PolicyTextService.MergeConflict::path)
        .contains(question);
    assertThat(layout(update.merged().text()).node(question + ".must be").text()).isEqualTo("yes");
    assertThat(TEXTS.errors(DUDLEY, update.merged().text())).isEmpty();
  }

  @Test
  void starts_from_the_bundled_version_that_the_history_leads_back_to() {
    String first = bundled(DUDLEY, 1).text();
    String redated = bundled(DUDLEY, 3, new YamlEdit.Put("in force from", "2026-12-27")).text();
    String edited = bundled(DUDLEY, 3, new YamlEdit.Put("name", "Ours")).text();

    assertThat(outdated(first)).contains(1);
    assertThat(outdated(redated, first)).contains(3);
    assertThat(outdated(edited, redated, first)).contains(3);
    assertThat(outdated(first, redated, first)).as("after going back").contains(1);
  }

  @Test
  @Tag("long")
  void is_not_offered_again_once_taken_even_through_a_later_merge() {
    PolicyText own = bundled(DUDLEY, 3);
    String updated = BundledUpdates.apply(DUDLEY, 3, own).merged().text();
    String meanwhile = new YamlEdit.Put("name", "Ours").applyTo(own.text());
    String both = TEXTS.merge(own.text(), meanwhile, updated).text();
    String undone = TEXTS.merge(updated, both, own.text()).text();

    assertThat(outdated(updated, own.text())).isEmpty();
    assertThat(outdated(both, meanwhile, own.text())).isEmpty();
    assertThat(outdated(undone, meanwhile, own.text())).contains(3);
  }

  private static Optional<Integer> outdated(String... latestFirst) {
    return PolicyOrigins.outdated(DUDLEY, List.of(latestFirst), Optional::empty)
        .map(PolicyOrigin::version);
  }

  private static PolicyText bundled(PartnershipId partnership, int version, YamlEdit... edits) {
    String text = new String(BundledFrameworks.text(partnership, version), StandardCharsets.UTF_8);
    return new PolicyText(
        YamlEdits.apply(text, List.of(edits)),
        BundledFrameworks.examplesText(partnership, version));
  }

  private static YamlLayout layout(String text) {
    return YamlLayout.of(text).orElseThrow();
  }
}
