package org.candour.application.messaging.mail;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.store.admin.SandboxId;
import org.candour.application.common.store.referral.PublicReferralRepository;
import org.candour.application.common.store.referral.PublicReferralRow;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.AccessEngine;
import org.candour.engine.PeopleEngine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.people.WorkEmailAddress;

/**
 * Emails a notice to a referrer who did not sign in to refer, at the address in the referral. That
 * address is unverified, so the email identifies only their own referral, and not the case. The
 * outbox holds rows for users only, so the row belongs to the sender.
 */
record ReferrerNoticeNotifier(MailEnqueuer context) {
  /** No review's id has a colon in it. */
  private static final String PREFIX = "referrer:";

  static boolean handles(OutboxRow row) {
    return row.about().startsWith(PREFIX);
  }

  /** Returns whom any row of a notice is for. */
  static PersonId recipient(OutboxRow row) {
    return handles(row) ? PersonId.REFERRER : row.person();
  }

  /** Returns the key of the notice that any of its rows carries. */
  static String noticeKey(OutboxRow row) {
    return handles(row) ? row.about().substring(PREFIX.length()) : row.about();
  }

  void enqueue(String caseId, String noticeKey, String occurrence, PersonId sender) {
    context.put(
        List.of(
            context
                .row(sender, MailKind.NOTICE, caseId, PREFIX + noticeKey, occurrence)
                .unbatched(context.now())));
  }

  /** Empty also if the address is that of someone with a conflict of interest in the case. */
  Optional<String> address(
      CaseFile caseFile, Assessment assessment, ReviewStatus review, Owner recipient) {
    return PeopleEngine.referrerAddress(caseFile, assessment, review, recipient)
        .filter(
            address ->
                !SandboxId.isSandbox(context.partnership()) && WorkEmailAddress.isValid(address))
        .filter(
            address ->
                AccessEngine.access(caseFile).excluded().keySet().stream()
                    .flatMap(
                        person -> Stream.ofNullable(context.data().contacts().people().get(person)))
                    .flatMap(person -> person.address().stream())
                    .noneMatch(own -> WorkEmailAddress.same(own, address)));
  }

  /** Empty if the notice is no longer due, or the address has been erased. */
  Optional<RenderedMail> render(OutboxRow row, Framework framework, MailSender sender) {
    LoadedCase loaded = context.load(row.subject());
    ReviewStepKey key = NoticeQueries.step(row);
    Optional<ReviewStatus> review = loaded.assessment().review(key.review());
    Optional<Step> due =
        review
            .flatMap(status -> status.step(key.step()))
            .filter(NoticeQueries::isStillToSend)
            .map(StepStatus::step);
    if (!(due.orElse(null) instanceof Step.Obligation duty)) {
      return Optional.empty();
    }
    return duty.recipients().stream()
        .flatMap(
            recipient ->
                address(loaded.caseFile(), loaded.assessment(), review.orElseThrow(), recipient)
                    .stream())
        .findFirst()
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
                    List.of(item(review.orElseThrow(), duty, reference(row, address), sender)),
                    List.of(),
                    Optional.empty(),
                    Optional.of("/public/" + context.partnership().value() + "/privacy")));
  }

  private static MailItem item(
      ReviewStatus review, Step.Obligation duty, Optional<String> reference, MailSender sender) {
    return MailItem.of(
        MailKind.NOTICE,
        "About your referral of "
            + LondonTime.format(review.opened().day())
            + reference.map(known -> " (" + known + ")").orElse(""),
        new NoticeMessage(review, duty).text(),
        MailItem.Link.to("How we use your information"),
        "To find out more, " + sender.contactPhrase() + ".",
        "If you did not send a referral, you can ignore this email.");
  }

  /** Returns the reference on the receipt that this address had, if they used the public form. */
  private Optional<String> reference(OutboxRow row, String address) {
    PublicReferralRepository referrals = context.repository(PublicReferralRepository.class);
    return referrals.ofCase(context.partnership(), row.subject()).stream()
        .map(PublicReferralRow::reference)
        .filter(
            reference ->
                referrals
                    .email(context.partnership(), reference)
                    .filter(own -> WorkEmailAddress.same(own, address))
                    .isPresent())
        .findFirst();
  }
}
