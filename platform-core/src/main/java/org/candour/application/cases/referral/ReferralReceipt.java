package org.candour.application.cases.referral;

import java.time.Instant;
import java.util.List;
import org.candour.application.common.store.referral.ReferralFile;
import org.candour.domain.storage.Stored;

/**
 * The proof that a referral arrived. It says nothing of what became of it.
 *
 * @param repeat whether the same answers and files had already been sent
 * @param emailed whether this request queued an email to the referrer
 * @param files the names of the files that arrived
 */
@Stored
public record ReferralReceipt(
    String reference, Instant received, boolean repeat, boolean emailed, List<String> files) {
  static ReferralReceipt of(
      String reference, Instant received, boolean emailed, List<ReferralFile> files) {
    return new ReferralReceipt(
        reference, received, false, emailed, files.stream().map(ReferralFile::name).toList());
  }

  ReferralReceipt repeated() {
    return new ReferralReceipt(reference, received, true, false, files);
  }
}
