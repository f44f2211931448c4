package org.candour.application.common.command;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.PastStep;
import org.candour.domain.storage.Stored;

/**
 * Creates a case for a review that began outside the service.
 *
 * @param finishedStages the names of the stages whose other steps were done
 * @param continues the id of the imported review that it continues, if any
 */
@Stored("AddReviewUnderWay")
@CommandLabel("Add a review already under way")
public record AddReviewUnderWay(
    ReferralCommand.Refer referral,
    LocalDate received,
    List<PastStep> steps,
    List<String> finishedStages,
    Optional<String> continues)
    implements Command {
  public AddReviewUnderWay {
    steps = List.copyOf(steps);
    finishedStages = List.copyOf(finishedStages);
  }
}
