package org.candour.config.published;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.common.request.BundledUpdate;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.config.BundledFrameworks;
import org.candour.config.edit.ReleaseMetadata;
import org.candour.config.edit.ThreeWayMerge;
import org.candour.config.edit.YamlLayout;
import org.candour.config.form.RuleNumberCollisionResolver;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Applies a newer bundled version to a partnership's policy by a three-way merge.
 *
 * <p>The base of the merge is the bundled version that the policy derives from. That is known from
 * the text alone, so it survives export, restore and editing in a file: either a published version
 * is a bundled text, or it begins with a comment that names the update it includes.
 */
final class BundledUpdates {
  private static final Pattern MARKER =
      Pattern.compile("(?m)^# Includes bundled version ([0-9]{1,6})\\.\\R?");

  private BundledUpdates() {}

  /** The bundled version that the latest traceable text derives from, unless it is the newest. */
  static Optional<Integer> outdatedVersion(PartnershipId partnership, List<String> latestFirst) {
    if (!BundledFrameworks.partnerships().contains(partnership)) {
      return Optional.empty();
    }
    int newest = BundledFrameworks.newestVersion(partnership);
    return latestFirst.stream()
        .flatMap(text -> marker(text).or(() -> identicalVersion(partnership, text)).stream())
        .findFirst()
        .filter(version -> version >= 1 && version < newest);
  }

  private static Optional<Integer> identicalVersion(PartnershipId partnership, String text) {
    String content = ReleaseMetadata.strip(text);
    return IntStream.iterate(BundledFrameworks.newestVersion(partnership), v -> v >= 1, v -> v - 1)
        .boxed()
        .filter(version -> ReleaseMetadata.strip(text(partnership, version)).equals(content))
        .findFirst();
  }

  /** Where both changed the same part, the partnership's value stays. */
  static BundledUpdate apply(PartnershipId partnership, int since, PolicyText own) {
    int newest = BundledFrameworks.newestVersion(partnership);
    // The number, date and summary are set on sending for approval, so they are no part of this.
    String base = DraftPolicies.resetReleaseMetadata(text(partnership, since), own.text());
    String bundled = DraftPolicies.resetReleaseMetadata(text(partnership, newest), own.text());
    String ownText = withMarker(own.text(), Optional.empty());
    boolean unchanged = ReleaseMetadata.strip(base).equals(ReleaseMetadata.strip(ownText));

    RuleNumberCollisionResolver numbers =
        RuleNumberCollisionResolver.of(base, ownText, bundled, List.of());
    ThreeWayMerge policy =
        ThreeWayMerge.of(base, unchanged ? base : ownText, numbers.applyToPolicy(bundled));
    ThreeWayMerge examples =
        ThreeWayMerge.of(
            BundledFrameworks.examplesText(partnership, since),
            own.examples(),
            numbers.applyToExamples(BundledFrameworks.examplesText(partnership, newest)));
    return new BundledUpdate(
        newest,
        IntStream.rangeClosed(since + 1, newest).mapToObj(v -> note(partnership, v)).toList(),
        bundled,
        new PolicyText(withMarker(policy.text(), Optional.of(newest)), examples.text()),
        Stream.concat(policy.conflicts().stream(), examples.conflicts().stream())
            .map(YamlPolicyTexts::conflict)
            .toList());
  }

  /** Carries a change of the marker through a merge, which otherwise ignores comments. */
  static String mergeMarker(String base, String mine, String merged) {
    return marker(mine).equals(marker(base)) ? merged : withMarker(merged, marker(mine));
  }

  private static Optional<Integer> marker(String text) {
    Matcher marker = MARKER.matcher(text);
    return marker.find() ? Optional.of(Integer.valueOf(marker.group(1))) : Optional.empty();
  }

  private static String withMarker(String text, Optional<Integer> version) {
    return version.map(number -> "# Includes bundled version " + number + ".\n").orElse("")
        + MARKER.matcher(text).replaceAll("");
  }

  private static String note(PartnershipId partnership, int version) {
    return YamlLayout.of(text(partnership, version))
        .flatMap(layout -> layout.value("changes"))
        .orElseThrow()
        .toString();
  }

  private static String text(PartnershipId partnership, int version) {
    return new String(BundledFrameworks.text(partnership, version), StandardCharsets.UTF_8);
  }
}
