package org.candour.web.cases.returns;

import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.Incident;
import org.candour.domain.body.Register;
import org.candour.domain.criteria.NhsNumber;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.protections.WarnedAddresses;
import org.candour.engine.text.NameComparator;
import org.candour.engine.validation.Journal;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ProtectionLinks;
import org.candour.web.cases.ReturnUrls;
import org.candour.web.common.form.AnswerLine;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;
import org.candour.web.people.organisations.OrganisationFields;

/**
 * View model of the form on which the business unit requests returns.
 *
 * @param protections see {@link ProtectionLinks#ofCase}
 * @param step the id of the step that agencies answer; empty if the review asks them for nothing
 * @param dueDate the policy's due date; empty if it has none
 * @param passedDate the policy's due date, if it has passed; otherwise empty
 * @param timeAllowed how long agencies have, if that counts from the request
 * @param waitsFor what has to happen before the request can go out
 * @param asked the names of the agencies that have been asked already
 * @param returnQuestions what the agencies will be asked
 * @param parentAgencies the agencies that a new organisation can come under
 * @param takesDueDate whether the user sets the due date
 * @param needsDueDate whether the user must set it, because the policy sets none or its date has
 *     passed
 * @param questions the questions of the step that the request completes
 * @param mailServer whether emails are sent
 * @param needsReason whether the request was refused for want of a reason
 * @param addressWarning says whose address agencies will not see; empty if none is hidden
 * @param warnings what looks wrong in the details that agencies will search for
 * @param aboutIncident whether the request is about a case, and not an audit or other business
 * @param accounts what each referral says happened. It may name a suspect or an informant, so it is
 *     never copied into the message
 */
public record AgencyRequestPage(
    String caseTitle,
    String action,
    String cancelUrl,
    String protections,
    String step,
    String dueDate,
    String passedDate,
    String timeAllowed,
    List<String> waitsFor,
    List<String> guidance,
    List<String> asked,
    List<String> returnQuestions,
    List<AgencyOption.Group> groups,
    List<OrganisationFields> newOrganisations,
    List<Option> parentAgencies,
    boolean takesDueDate,
    boolean needsDueDate,
    List<Question> questions,
    boolean mailServer,
    boolean needsReason,
    String addressWarning,
    List<String> warnings,
    boolean aboutIncident,
    List<AnswerLine> accounts) {

  static AgencyRequestPage of(
      CaseView view,
      AgencyRequestForm request,
      List<AgencyOption.Group> groups,
      boolean mailServer,
      List<FieldError> errors) {
    RequestTarget target = request.target();
    FormData form = request.data();
    Register register = view.framework().register();
    List<Option> parentAgencies = OrganisationFields.agencyOptions(view.caller().framework());
    return new AgencyRequestPage(
        CaseHeader.name(view),
        ReturnUrls.request(view, target.review().review()),
        CaseHeader.url(view),
        ProtectionLinks.ofCase(view),
        target.stepId(),
        target.dueDate().map(LondonTime::format).orElse(""),
        target.passedDate().map(LondonTime::format).orElse(""),
        target.timeAllowed(),
        target.waitsFor(),
        target.guidance(),
        target.asked().stream().map(register::agencyName).sorted(NameComparator.UK).toList(),
        target.step().stream()
            .flatMap(
                step ->
                    step.step().askedQuestions().stream()
                        .filter(question -> isOnFullReturn(step.step(), question)))
            .map(question -> question.field().label())
            .toList(),
        groups,
        request.organisationSlots(),
        parentAgencies,
        target.takesDueDate(),
        target.needsDueDate(),
        target.questions(request.facts()).stream()
            .map(question -> Question.of(question, form, errors))
            .toList(),
        mailServer,
        !FieldError.messageFor(CommandOptionFields.OVERRIDE_REASON.name(), errors).isEmpty(),
        addressWarning(view),
        NhsNumber.warnings(view.assessment().facts()),
        !target.review().type().isMatter(),
        accounts(view, target.review()));
  }

  private static List<AnswerLine> accounts(CaseView view, ReviewStatus review) {
    return view.referrals().all().stream()
        .filter(referral -> !review.type().isMatter())
        .flatMap(
            referral ->
                Incident.account(view, review, referral)
                    .map(account -> new AnswerLine(referral.title(), account.text()))
                    .stream())
        .toList();
  }

  private static String addressWarning(CaseView view) {
    var addresses = WarnedAddresses.in(Journal.of(view.history()), view.frameworks().meanings());
    List<String> names =
        view.family().members().stream()
            .filter(member -> addresses.hides(member.id(), Long.MAX_VALUE))
            .map(FamilyMember::displayName)
            .toList();
    return names.isEmpty()
        ? ""
        : "Agencies will not see an address for "
            + Sentence.and(names)
            + ". A hidden address is also withheld from your message. But anyone who reads the whole case, such as a panel member, still sees it, even if they are an agency’s contact.";
  }

  /** Leaves out the questions that come only with an alternative to the usual, first, answer. */
  private static boolean isOnFullReturn(Step step, PathwayQuestion question) {
    return question.onlyFor().isEmpty()
        || (step instanceof Step.Obligation duty
            && !duty.answers().isEmpty()
            && question.onlyFor().contains(duty.answers().get(0).id()));
  }
}
