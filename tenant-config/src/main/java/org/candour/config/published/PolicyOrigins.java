package org.candour.config.published;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.candour.application.common.policytext.PolicyOrigin;
import org.candour.config.BundledFrameworks;
import org.candour.config.TemplateCatalogue;
import org.candour.config.edit.OriginMarker;
import org.candour.config.edit.ReleaseMetadata;
import org.candour.domain.tenancy.PartnershipId;

/** Traces a partnership's policy back to the bundled framework or template that it derives from. */
final class PolicyOrigins {
  private PolicyOrigins() {}

  /** Returns the origin of the latest traceable text, unless nothing newer is bundled. */
  static Optional<PolicyOrigin> outdated(
      PartnershipId partnership,
      List<String> latestFirst,
      Supplier<Optional<PolicyOrigin.TemplateCopy>> opening) {
    boolean bundled = BundledFrameworks.partnerships().contains(partnership);
    for (String text : latestFirst) {
      Optional<OriginMarker> marker = OriginMarker.in(text);
      if (marker.flatMap(OriginMarker::template).isPresent()) {
        return ofTemplate(marker.orElseThrow());
      }
      Optional<Integer> version =
          bundled
              ? marker.map(OriginMarker::version).or(() -> identicalVersion(partnership, text))
              : Optional.empty();
      if (version.isPresent()) {
        return version
            .filter(number -> number >= 1 && number < BundledFrameworks.newestVersion(partnership))
            .map(number -> new PolicyOrigin(number, Optional.empty()));
      }
    }
    return opening
        .get()
        .filter(first -> TemplateCatalogue.ids().contains(first.id()))
        .map(first -> startedAgain(first.id(), latestFirst.get(0)).orElse(first))
        .map(copy -> new PolicyOrigin(TemplateCatalogue.SEPARATE_TEXTS, Optional.of(copy)));
  }

  private static Optional<PolicyOrigin> ofTemplate(OriginMarker marker) {
    return marker
        .template()
        .filter(id -> marker.version() < TemplateCatalogue.newestEdition())
        .flatMap(id -> copy(id, marker.version()))
        .map(copy -> new PolicyOrigin(marker.version(), Optional.of(copy)));
  }

  /**
   * Before templates had a marker, a policy restarted from another one kept its opening comment.
   */
  private static Optional<PolicyOrigin.TemplateCopy> startedAgain(
      String openedFrom, String latest) {
    return TemplateCatalogue.ids().stream()
        .filter(id -> !id.equals(openedFrom))
        .flatMap(id -> copy(id, TemplateCatalogue.SEPARATE_TEXTS).stream())
        .filter(copy -> copy.text().text().lines().findFirst().equals(latest.lines().findFirst()))
        .findFirst();
  }

  private static Optional<PolicyOrigin.TemplateCopy> copy(String id, int edition) {
    return TemplateCatalogue.edition(id, edition)
        .map(text -> new PolicyOrigin.TemplateCopy(id, text));
  }

  private static Optional<Integer> identicalVersion(PartnershipId partnership, String text) {
    String content = ReleaseMetadata.strip(text);
    return IntStream.iterate(BundledFrameworks.newestVersion(partnership), v -> v >= 1, v -> v - 1)
        .boxed()
        .filter(
            version ->
                ReleaseMetadata.strip(BundledUpdates.text(partnership, version)).equals(content))
        .findFirst();
  }
}
