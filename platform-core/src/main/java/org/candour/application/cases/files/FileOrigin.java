package org.candour.application.cases.files;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.tenancy.PersonNames;
import org.candour.engine.assessment.UploadedReturn;
import org.candour.engine.referrals.CaseReferrals;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * The sender and date of the referral, uploaded return or reply that brought a file. They differ
 * from those of the entry that attached it whenever the business unit records what it was sent.
 */
public record FileOrigin(String sender, LocalDate day) {
  /** How a person without an account, or whose referral was added to a case, is named. */
  static final String REFERRER = "the referrer";

  /**
   * Returns the origins of a case's files, by the entry that attached each.
   *
   * @param journal the entries that the user may see
   */
  static Map<Long, FileOrigin> in(Journal journal, RequestContext request) {
    Function<KnownEntry, String> author =
        known -> PersonNames.nameOf(request.data().names(), known.entry().metadata().by().person());
    boolean hasUploads = journal.active(ReturnEvent.ReturnUploaded.class).findAny().isPresent();
    Map<Long, FileOrigin> origins = new HashMap<>();
    for (KnownEntry known : journal.active().toList()) {
      if (known.event() instanceof QuestionEvent.QuestionReplied reply) {
        String givenBy = reply.textOf(QuestionEvent.QuestionReplied.GIVEN_BY);
        for (long file : reply.files()) {
          origins.put(file, of(givenBy.isEmpty() ? author.apply(known) : givenBy, known));
        }
      } else if (hasUploads && known.event() instanceof ProgressEvent.StepDone sent) {
        UploadedReturn.of(sent, journal)
            .ifPresent(
                upload ->
                    origins.put(
                        upload.file(),
                        of(
                            upload
                                .text(ReturnEvent.ReturnUploaded.SENDER)
                                .orElseGet(() -> author.apply(known)),
                            known)));
      } else if (known.event().answers().containsKey(AttachedFile.FROM_REFERRER)) {
        var referrals = new CaseReferrals(journal, request.data().history().versions());
        referrals.all().stream()
            .filter(referral -> referrals.cameWith(referral, known.sequence()))
            .forEach(
                referral ->
                    origins.put(
                        known.sequence(), new FileOrigin(REFERRER, referral.received().day())));
      }
    }
    return origins;
  }

  private static FileOrigin of(String sender, KnownEntry known) {
    return new FileOrigin(sender, known.happened().day());
  }
}
