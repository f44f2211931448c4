package org.candour.application.cases.files;

import java.util.Optional;
import org.candour.domain.journal.ReviewStepKey;

/** The case, step or meeting that a file is attached to. */
public sealed interface AttachmentTarget {

  /**
   * A case, or one step of it.
   *
   * @param of the step; empty for the case as a whole
   * @param agency the agency that the file belongs to, in a step where each agency makes a return
   * @param document the step's document of which the file is the next version, if any
   */
  record InCase(
      String reference,
      Optional<ReviewStepKey> of,
      Optional<String> agency,
      Optional<String> document)
      implements AttachmentTarget {
    /** Targets a step, but none of its documents. */
    public InCase(String reference, Optional<ReviewStepKey> of, Optional<String> agency) {
      this(reference, of, agency, Optional.empty());
    }

    /** Targets the case as a whole. */
    public InCase(String reference) {
      this(reference, Optional.empty(), Optional.empty());
    }
  }

  /**
   * A meeting of a body.
   *
   * @param item the item of ordinary business; empty for the meeting as a whole
   */
  record AtMeeting(String body, String meeting, Optional<String> item) implements AttachmentTarget {

    /** Targets the meeting as a whole. */
    public AtMeeting(String body, String meeting) {
      this(body, meeting, Optional.empty());
    }
  }

  /** Returns the key by which an erasure finds the stored idempotent replies for this target. */
  default String replyKey() {
    return this instanceof AtMeeting atMeeting ? atMeeting.meeting() : subject();
  }

  /** Returns the identifier used in refusals and idempotency keys. */
  default String subject() {
    return this instanceof AtMeeting atMeeting
        ? atMeeting.body() + "/" + atMeeting.meeting()
        : ((InCase) this).reference();
  }
}
