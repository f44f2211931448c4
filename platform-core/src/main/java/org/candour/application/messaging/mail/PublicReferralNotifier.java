package org.candour.application.messaging.mail;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.referral.ReferralAccess;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.referral.PublicReferralRepository;
import org.candour.application.common.store.referral.PublicReferralRow;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;

/**
 * Emails about a public referral. Nobody has verified the referrer's address, so they repeat
 * nothing that was typed or chosen, not even a name. The outbox holds rows for users only, so the
 * referrer's belong to a member of the business unit.
 */
public record PublicReferralNotifier(MailEnqueuer context) {
  private static final String WAITING = "referrals/waiting";
  private static final String RECEIPT = "receipt";
  private static final String OUTCOME = "outcome";

  /**
   * Sends the receipt and tells the business unit. Referrals that arrive together share one email
   * to it.
   */
  public void received(String reference, PersonId owner) {
    context.enqueue(access().toTell(reference), MailKind.YOURS, journalId(), WAITING, reference);
    toReferrer(reference, owner, RECEIPT);
  }

  /** Tells someone of each referral that has become closed to the whole business unit. */
  public void accessChanged() {
    ReferralAccess access = access();
    for (String reference : access.stranded()) {
      context.enqueue(
          access.toTell(reference), MailKind.YOURS, journalId(), WAITING, reference + "/closed");
    }
  }

  private ReferralAccess access() {
    return new ReferralAccess(context.partnership(), context.tx(), context.data(), context.now());
  }

  /** Each outcome is sent once. An accepted referral can be withdrawn, and then declined. */
  public void decided(String reference, PersonId by) {
    var state = referrals().find(context.partnership(), reference).orElseThrow().state();
    toReferrer(reference, by, state == PublicReferralRow.State.DECLINED ? "declined" : OUTCOME);
  }

  private void toReferrer(String reference, PersonId owner, String occurrence) {
    if (referrals().email(context.partnership(), reference).isPresent()) {
      OutboxRow row = context.row(owner, MailKind.REFERRAL, journalId(), reference, occurrence);
      context.put(List.of(row.unbatched(context.now())));
    }
  }

  /** Whether the referrer gets no emails, or one of them has failed so far. */
  public boolean isUnreached(String reference) {
    List<OutboxRow> rows =
        context
            .repository(OutboxRepository.class)
            .about(context.partnership(), MailKind.REFERRAL.code(), journalId(), reference);
    return referrals().email(context.partnership(), reference).isEmpty()
        || rows.stream()
            .anyMatch(row -> row.state() != OutboxRow.State.SENT && !row.failureCode().isEmpty());
  }

  static boolean isForReferrer(OutboxRow row) {
    return MailKind.of(row.kind()) == MailKind.REFERRAL;
  }

  static boolean isForBusinessUnit(String about) {
    return about.equals(WAITING);
  }

  /** Empty if nothing waits for the recipient any more. */
  Optional<MailItem> renderTask(OutboxRow row) {
    ReferralAccess.Tasks tasks = access().tasksOf(row.person());
    if (tasks.needsColleague() || !tasks.toRead().isEmpty()) {
      return Optional.of(
          MailItem.of(
              MailKind.YOURS,
              "Action needed: No one in the business unit can open a referral",
              "Everyone in the business unit has a conflict of interest in a referral. Another person must be added to the business unit to decide it. Its deadlines are running.",
              MailItem.Link.to("See what to do")));
    }
    if (tasks.toDecide().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        MailItem.of(
            MailKind.YOURS,
            "Action needed: Accept or decline a referral",
            "A referral has arrived through the public form. Deadlines count from when it was received.",
            MailItem.Link.to("Read the referral", "referrals")));
  }

  /** Empty if the address has been erased. */
  Optional<RenderedMail> renderReply(OutboxRow row, Framework framework, MailSender sender) {
    PublicReferralRow referral = referrals().find(context.partnership(), row.about()).orElseThrow();
    boolean receipt = row.occurrence().equals(RECEIPT);
    MailItem item =
        MailItem.of(
            MailKind.REFERRAL,
            (receipt ? "We have received your referral (" : "The outcome of your referral (")
                + referral.reference()
                + ")",
            receipt
                ? "We received your referral on "
                    + MailDates.full(LondonTime.dayOf(referral.received()))
                    + ". We will read it and tell you whether we accept it."
                : outcome(referral, sender),
            MailItem.Link.to("About referrals to us"),
            "If a child or adult is in danger now, call 999.",
            "If you did not send a referral, you can ignore this email.");
    return referrals()
        .email(context.partnership(), referral.reference())
        .map(
            address ->
                new RenderedMail(
                    context.partnership(),
                    row.mail(),
                    row.person(),
                    "colleague",
                    address,
                    framework.name(),
                    sender,
                    List.of(item),
                    Stream.of(MailKind.REFERRAL.policyText(framework))
                        .filter(text -> !text.isEmpty())
                        .toList(),
                    Optional.empty(),
                    Optional.of("/public/" + context.partnership().value() + "/refer")));
  }

  /** The wording is the same for a new case and an existing one. */
  private static String outcome(PublicReferralRow referral, MailSender sender) {
    return referral.state() == PublicReferralRow.State.ACCEPTED
        ? "We have accepted your referral for consideration. We will contact you if we need more information."
        : "We have declined your referral. To hear why, please " + sender.contactPhrase() + ".";
  }

  private PublicReferralRepository referrals() {
    return context.repository(PublicReferralRepository.class);
  }

  private String journalId() {
    return Ids.ofPartnership(context.partnership());
  }
}
