package org.candour.application.cases.referral;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.store.referral.ReferralFile;

/**
 * A referral that is being typed. Once sent, only its type and receipt remain.
 *
 * @param type the id of the type of review
 * @param fields the values by field name, as typed
 * @param lostFiles uploads that were deleted to make room. Each must be uploaded again or removed
 *     before sending
 */
public record ReferralDraft(
    String id,
    String type,
    Instant until,
    Map<String, List<String>> fields,
    List<ReferralFile> files,
    List<ReferralFile> lostFiles,
    Optional<ReferralReceipt> receipt) {
  List<ReferralFile> allFiles() {
    return Stream.concat(files.stream(), lostFiles.stream()).toList();
  }
}
