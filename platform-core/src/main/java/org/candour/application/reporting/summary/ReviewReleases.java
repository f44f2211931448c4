package org.candour.application.reporting.summary;

import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.JournalEntry;
import org.candour.engine.publication.ReleaseStatus;

/** What one review has published through the service. */
public record ReviewReleases(List<ReleaseStatus> releases) {
  public static ReviewReleases of(List<JournalEntry> journal, String review) {
    return new ReviewReleases(
        ReleaseStatus.all(journal).stream()
            .filter(
                release -> release.key().review().equals(review) && release.latest().isPresent())
            .toList());
  }

  /** Whether a review that is recorded as published was made public, and has not been withdrawn. */
  public boolean isStillPublic() {
    return releases.stream().noneMatch(release -> release.withdrawal().isPresent())
        && (releases.isEmpty() || publicEdition().isPresent());
  }

  public Optional<ReleaseStatus.Edition> publicEdition() {
    return releases.stream()
        .flatMap(release -> release.live().stream())
        .filter(ReleaseStatus.Edition::isPublic)
        .findFirst();
  }
}
