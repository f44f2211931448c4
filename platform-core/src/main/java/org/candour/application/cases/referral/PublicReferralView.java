package org.candour.application.cases.referral;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.cases.files.FileView;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.referral.PublicReferralRow;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Reason;

/**
 * One public referral, as the business unit or the scrutineer sees it.
 *
 * @param sent empty once a case has it or it is erased, and for a scrutineer unless it was declined
 *     or is stranded
 * @param reason why it was declined
 * @param caseReference the case that has it, if the caller can open that
 * @param unreached whether emails are not reaching the referrer
 * @param stranded whether it waits, and is closed to the whole business unit
 * @param policyAtReceipt the version under which accepting it opens a case
 */
public record PublicReferralView(
    Caller caller,
    ReferralInbox.Item item,
    Optional<SentReferral> sent,
    String reason,
    Optional<String> caseReference,
    boolean unreached,
    List<ReferralMember> members,
    boolean stranded,
    Optional<Reason> erasureRefusal,
    Set<String> agenciesWithContacts,
    Framework policyAtReceipt) {
  /** Returns the members whom it seems to name, and for whom no conflict is recorded. */
  public List<ReferralMember> named() {
    return members.stream().filter(member -> member.named() && !member.conflicted()).toList();
  }

  public List<ReferralMember> conflicts() {
    return members.stream().filter(ReferralMember::conflicted).toList();
  }

  /** Returns those for whom the caller can record a conflict of interest. */
  public List<ReferralMember> declarable() {
    return members.stream()
        .filter(member -> !member.conflicted())
        .filter(
            member -> caller.canActForOthers() || member.person().equals(caller.user().person()))
        .toList();
  }

  /** Returns what a type of review requires that the referrer's own form did not settle. */
  public List<PathwayQuestion> unansweredIn(String type) {
    return sent.filter(
            own ->
                own.framework().version() != policyAtReceipt.version()
                    || !own.referral().type().equals(type))
        .flatMap(own -> policyAtReceipt.pathway(type).map(own::unansweredIn))
        .orElse(List.of());
  }

  public boolean canDecide() {
    return caller.canManageCases() && item.row().state() == PublicReferralRow.State.WAITING;
  }

  /** Whether it is the caller's to erase, unless there is an {@link #erasureRefusal}. */
  public boolean canDispose() {
    return caller.canErase() && item.row().state() == PublicReferralRow.State.DECLINED;
  }

  /** Returns the policy's warnings for the user who decides whether to accept it. */
  public List<String> warnings() {
    return sent.filter(referral -> canDecide()).stream()
        .flatMap(
            referral ->
                referral.framework().pathway(item.row().type()).stream()
                    .flatMap(type -> warnings(type.referral(), referral)))
        .toList();
  }

  private static Stream<String> warnings(ReviewType.Referral form, SentReferral sent) {
    return Stream.concat(
        form.adviceFor(sent.facts()).stream(),
        form.questions().stream()
            .flatMap(question -> question.warning(sent.referral().answers()).stream())
            .map(Reason::message));
  }

  public List<FileView> files() {
    return sent.map(SentReferral::files).orElse(List.of());
  }

  public Optional<FileView> file(String id) {
    return files().stream().filter(file -> file.id().equals(id)).findFirst();
  }
}
