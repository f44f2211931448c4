package org.candour.application.cases.referral;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.files.FileView;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.referral.PublicReferralRow;

/**
 * One public referral, as the business unit or the scrutineer sees it.
 *
 * @param sent empty once a case has it or it is erased, and for a scrutineer unless it was declined
 * @param reason why it was declined
 * @param caseReference the case that has it, if the caller can open that
 * @param unreached whether emails are not reaching the referrer
 */
public record PublicReferralView(
    Caller caller,
    ReferralInbox.Item item,
    Optional<SentReferral> sent,
    String reason,
    Optional<String> caseReference,
    boolean unreached) {
  public boolean canDecide() {
    return caller.canManageCases() && item.row().state() == PublicReferralRow.State.WAITING;
  }

  /** Whether the caller can erase it, or place or lift a legal hold. */
  public boolean canDispose() {
    return caller.canErase() && item.row().state() == PublicReferralRow.State.DECLINED;
  }

  public List<FileView> files() {
    return sent.map(SentReferral::files).orElse(List.of());
  }

  public Optional<FileView> file(String id) {
    return files().stream().filter(file -> file.id().equals(id)).findFirst();
  }
}
