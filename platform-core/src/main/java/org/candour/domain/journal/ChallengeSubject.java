package org.candour.domain.journal;

import java.util.Optional;
import org.candour.domain.storage.Stored;

/** What a challenge is about: a step's decision or document, or a section of a review's report. */
@Stored
public record ChallengeSubject(String review, Optional<String> step, Optional<String> section) {
  public static ChallengeSubject ofStep(String review, String step) {
    return new ChallengeSubject(review, Optional.of(step), Optional.empty());
  }

  public static ChallengeSubject ofSection(String review, String section) {
    return new ChallengeSubject(review, Optional.empty(), Optional.of(section));
  }
}
