package org.candour.application.reviews.letters;

import java.util.Optional;
import java.util.function.Function;
import org.candour.application.cases.BusinessUnitContact;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.CaseViewBuilder;
import org.candour.application.cases.papers.LetterheadService;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.ReadKind;
import org.candour.application.common.store.referral.PublicReferralRepository;
import org.candour.application.common.store.referral.PublicReferralRow;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.engine.assessment.AgencyReturn;

/**
 * Generates letters about a case for the full readers of a review. Letters are not stored, but each
 * download is written to the access log.
 */
public record LetterService(QueryRunner queries) {

  /**
   * Generates a letter.
   *
   * @param key the recipient's {@link Addressee#key}; only a letter to an agency needs one
   */
  public Optional<GeneratedPaper> write(
      TenantUser user, String reference, String review, LetterKind kind, String key) {
    Function<CaseView, Optional<Addressee>> to =
        view ->
            Addressee.all(view).stream()
                .filter(
                    addressee ->
                        addressee.kind() == kind && addressee.review().review().equals(review))
                .filter(
                    addressee ->
                        addressee.key().equals(key) || (key.isEmpty() && kind != LetterKind.AGENCY))
                .findFirst();
    return queries.ofCase(
        user,
        ReadKind.PAPER,
        reference,
        (request, opened) ->
            ifDeclared(new CaseViewBuilder(request).ofCase(opened, Optional.empty()))
                .flatMap(
                    view ->
                        to.apply(view)
                            .map(
                                addressee ->
                                    new LetterBuilder(
                                            view,
                                            addressee,
                                            receipt(request, view, addressee),
                                            LetterheadService.printed(request),
                                            request.today())
                                        .paper())),
        (request, row, shown) ->
            request.accessLog().logPaper(request.caller(), kind.title(), false, row.id()));
  }

  /** Returns the reference that a referrer was given by the public form, if they used it. */
  private static Optional<String> receipt(RequestContext request, CaseView view, Addressee to) {
    return to.referral()
        .flatMap(
            referral ->
                request
                    .repository(PublicReferralRepository.class)
                    .ofCase(request.partnership(), view.id())
                    .stream()
                    .filter(sent -> sent.received().equals(referral.received().start()))
                    .map(PublicReferralRow::reference)
                    .findFirst());
  }

  /**
   * Generates the request letter for an agency that does not sign in. Empty outside the business
   * unit, or if the agency has nothing to search for.
   */
  public Optional<GeneratedPaper> request(TenantUser user, ReturnLocator at) {
    return queries
        .ofCase(
            user,
            ReadKind.PAPER,
            at.reference(),
            (request, opened) ->
                requestLetter(request, opened, at)
                    .map(
                        letter ->
                            new Written(
                                letter.title(),
                                letter.paper(
                                    LetterheadService.printed(request),
                                    BusinessUnitContact.findWithAddress(request, opened.caseFile()),
                                    request.today()))),
            (request, row, shown) -> request.logPaper(shown.title(), row.id()))
        .map(Written::paper);
  }

  private record Written(String title, GeneratedPaper paper) {}

  private static Optional<RequestLetter> requestLetter(
      RequestContext request, RequestContext.OpenedCase opened, ReturnLocator at) {
    if (!request.caller().canManageCases()) {
      return Optional.empty();
    }
    return ifDeclared(new CaseViewBuilder(request).ofCase(opened, Optional.empty()))
        .flatMap(
            view ->
                AgencyReturn.find(opened.assessment(), at.review(), at.step(), at.agency())
                    .flatMap(
                        asked ->
                            RequestLetter.of(
                                view,
                                opened.caseFile(),
                                opened.assessment(),
                                asked,
                                request.today())));
  }

  /** Returns empty while the user still has to make a required declaration. */
  private static Optional<CaseView> ifDeclared(CaseView view) {
    return Optional.of(view)
        .filter(caseView -> caseView.toDeclare().isEmpty() && !caseView.isLimited());
  }
}
