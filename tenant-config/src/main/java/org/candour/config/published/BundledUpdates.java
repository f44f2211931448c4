package org.candour.config.published;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.common.policytext.BundledUpdate;
import org.candour.application.common.policytext.PolicyOrigin;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.config.BundledFrameworks;
import org.candour.config.TemplateCatalogue;
import org.candour.config.edit.ExampleRemoval;
import org.candour.config.edit.OriginMarker;
import org.candour.config.edit.ReleaseMetadata;
import org.candour.config.edit.ThreeWayMerge;
import org.candour.config.edit.YamlLayout;
import org.candour.config.form.RuleNumberCollisionResolver;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Applies the newest bundled framework or template to a partnership's policy, by a three-way merge
 * from its {@linkplain PolicyOrigins origin}. Where both changed the same part, the partnership's
 * value stays.
 */
final class BundledUpdates {
  private BundledUpdates() {}

  static BundledUpdate apply(PartnershipId partnership, PolicyOrigin origin, PolicyText own) {
    if (origin.template().isEmpty()) {
      return apply(partnership, origin.version(), own);
    }
    PolicyOrigin.TemplateCopy template = origin.template().get();
    TemplateUpdate update = new TemplateUpdate(partnership, template, own);
    int newest = TemplateCatalogue.newestEdition();
    return merge(
        update.base(),
        own,
        update.newest(),
        new OriginMarker(newest, Optional.of(template.id())),
        IntStream.rangeClosed(origin.version() + 1, newest)
            .mapToObj(TemplateCatalogue::changes)
            .toList());
  }

  static BundledUpdate apply(PartnershipId partnership, int since, PolicyText own) {
    int newest = BundledFrameworks.newestVersion(partnership);
    return merge(
        texts(partnership, since),
        own,
        texts(partnership, newest),
        new OriginMarker(newest, Optional.empty()),
        IntStream.rangeClosed(since + 1, newest).mapToObj(v -> note(partnership, v)).toList());
  }

  private static BundledUpdate merge(
      PolicyText origin,
      PolicyText own,
      PolicyText newest,
      OriginMarker marker,
      List<String> notes) {
    // The number, date and summary are set on sending for approval, so they are no part of this.
    String base = DraftPolicies.resetReleaseMetadata(OriginMarker.strip(origin.text()), own.text());
    String bundled =
        DraftPolicies.resetReleaseMetadata(OriginMarker.strip(newest.text()), own.text());
    String ownText = OriginMarker.strip(own.text());
    boolean unchanged = ReleaseMetadata.strip(base).equals(ReleaseMetadata.strip(ownText));

    RuleNumberCollisionResolver numbers =
        RuleNumberCollisionResolver.of(base, ownText, bundled, List.of());
    AlignedRules aligned =
        AlignedRules.of(base, unchanged ? base : ownText, numbers.applyToPolicy(bundled));
    ThreeWayMerge policy =
        UnfitChanges.leaveOut(
            ThreeWayMerge.of(aligned.base(), aligned.own(), aligned.bundled()), ownText);

    Set<String> absent = reviews(bundled);
    absent.removeAll(reviews(policy.text()));
    ThreeWayMerge examples =
        ThreeWayMerge.of(
            ExampleRemoval.withoutReviews(origin.examples(), absent),
            own.examples(),
            ExampleRemoval.withoutReviews(numbers.applyToExamples(newest.examples()), absent));
    return new BundledUpdate(
        marker.version(),
        notes,
        aligned.bundled(),
        new PolicyText(marker.applyTo(policy.text()), examples.text()),
        Stream.concat(policy.conflicts().stream(), examples.conflicts().stream())
            .map(YamlPolicyTexts::conflict)
            .toList());
  }

  private static Set<String> reviews(String text) {
    return new HashSet<>(
        YamlLayout.of(text).map(layout -> layout.node("reviews").keys()).orElse(List.of()));
  }

  private static PolicyText texts(PartnershipId partnership, int version) {
    return new PolicyText(
        text(partnership, version), BundledFrameworks.examplesText(partnership, version));
  }

  private static String note(PartnershipId partnership, int version) {
    return YamlLayout.of(text(partnership, version))
        .flatMap(layout -> layout.value("changes"))
        .orElseThrow()
        .toString();
  }

  static String text(PartnershipId partnership, int version) {
    return new String(BundledFrameworks.text(partnership, version), StandardCharsets.UTF_8);
  }
}
