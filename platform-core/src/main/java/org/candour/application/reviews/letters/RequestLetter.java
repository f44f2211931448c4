package org.candour.application.reviews.letters;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.BusinessUnitContact;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.PersonConcerned;
import org.candour.application.common.projection.DerivedCase;
import org.candour.application.reviews.reports.DocumentNames;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.Letterhead;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.TableLayout;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.access.AgencyDisclosure;
import org.candour.engine.access.ReturnReaders;
import org.candour.engine.access.SearchChange;
import org.candour.engine.assessment.AgencyQuestion;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.participants.RequestMessage;
import org.candour.engine.participants.ReturnPeriod;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.tasks.Chase;
import org.candour.engine.tasks.QuestionTasks;

/**
 * The letter that puts a request to an agency that does not sign in. Unlike {@link LetterBuilder}'s
 * letter to an agency it names the family, so it takes every detail of the case from an {@link
 * AgencyDisclosure}.
 *
 * @param view the writer's view, for the reference, the policy and the signature
 * @param search the request to search again, if the agency has sent its return
 * @param promised the date, still to come, by which the agency has promised its reply
 */
record RequestLetter(
    CaseView view,
    AgencyReturn asked,
    Optional<AgencyQuestion> search,
    AgencyDisclosure given,
    Optional<LocalDate> promised) {

  /** Returns empty unless the agency owes its return, or another search. */
  static Optional<RequestLetter> of(
      CaseView view, CaseFile caseFile, Assessment whole, AgencyReturn asked, LocalDate today) {
    if (!asked.takesQuestions()) {
      return Optional.empty();
    }
    DerivedCase derived = new DerivedCase(caseFile, whole);
    if (asked.status().isOwed()) {
      String code = Chase.code(asked.key().review(), asked.key().step(), asked.agency());
      return Optional.of(
          new RequestLetter(
              view,
              asked,
              Optional.empty(),
              AgencyDisclosure.of(caseFile, whole, asked),
              derived.promiseFor(code, today)));
    }
    AgencyDisclosure given = AgencyDisclosure.of(caseFile, whole, asked);
    return AgencyQuestion.in(given.visible().journal(), whole).stream()
        .filter(question -> question.isAbout(asked.key(), asked.agency()))
        .filter(question -> question.status().isOwed() && question.asksWhetherHeld(whole))
        .reduce((earlier, later) -> later)
        .map(
            question ->
                new RequestLetter(
                    view,
                    asked,
                    Optional.of(question),
                    given,
                    derived.promiseFor(QuestionTasks.codeOf(question), today)));
  }

  /** Returns its name in the access log and as a file. */
  String title() {
    return "Request letter to " + agencyName();
  }

  private String agencyName() {
    return view.framework().register().agencyName(asked.agency());
  }

  GeneratedPaper paper(
      Letterhead letterhead, Optional<BusinessUnitContact.WithAddress> contact, LocalDate today) {
    List<Passage> body = new ArrayList<>();
    body.add(new Passage.Words(opening(letterhead, today)));
    body.add(new Passage.Heading("Who this is about"));
    body.addAll(people());
    RequestMessage.of(asked.key(), asked.agency(), given.visible().journal())
        .text()
        .ifPresent(
            text -> {
              body.add(new Passage.Heading("About this request"));
              body.add(new Passage.Words(text));
            });
    body.add(new Passage.Heading("What we need from you"));
    search.flatMap(AgencyQuestion::text).map(Passage.Words::new).ifPresent(body::add);
    body.add(
        new Passage.Points(instructions(contact.flatMap(BusinessUnitContact.WithAddress::email))));
    body.add(new Passage.Words(readers()));
    LetterKind.AGENCY.policyText(view.framework()).map(Passage.Words::new).ifPresent(body::add);
    body.add(new Passage.Words(help(contact.map(BusinessUnitContact.WithAddress::contact))));
    body.add(new Passage.Words("Yours faithfully,"));
    body.add(new Passage.Words(LetterBuilder.signature(view, letterhead)));
    return new GeneratedPaper(
        reviewName()
            + (search.isPresent() ? ": request to search again" : ": request for information"),
        LetterBuilder.MARKING,
        body,
        DocumentNames.of(view, asked.review(), title()),
        Optional.of(letterhead),
        List.of(
            agencyName(),
            LondonTime.format(today) + "\nOur reference: " + view.reference(),
            "Dear colleague,"));
  }

  /** A review's own name may give away a decision that the agency has not been told. */
  private String reviewName() {
    return given
        .visible()
        .assessment()
        .review(asked.review().review())
        .map(ReviewName::of)
        .orElse("Review");
  }

  private String opening(Letterhead letterhead, LocalDate today) {
    if (search.isPresent()) {
      return "Thank you for your return. Please search your records again for the people below. "
          + deadline(Optional.of(LondonTime.endOf(search.get().dueOn())), today);
    }

    return "Please tell us what your service knows about the people below. "
        + deadline(asked.deadline().flatMap(StepDeadline::dueBefore), today)
        + "\n\n"
        + letterhead.organisation()
        + " is looking into this case to learn from what happened, not to apportion blame.";
  }

  private String deadline(Optional<Instant> dueBefore, LocalDate today) {
    if (dueBefore.isEmpty()) {
      return "Please reply as soon as you can.";
    }
    LocalDate day = LondonTime.lastDay(dueBefore.get());
    if (day.isBefore(today)) {
      return "Your reply was due on "
          + LondonTime.format(day)
          + promised
              .map(date -> ". Please send it by " + LondonTime.format(date) + ", as promised.")
              .orElse(", so please send it today.");
    }
    String time =
        dueBefore.get().equals(LondonTime.endOf(day))
            ? ""
            : LondonTime.formatTime(dueBefore.get()) + " on ";
    return "We need your reply by " + time + LondonTime.format(day) + ".";
  }

  private List<Passage> people() {
    List<PersonConcerned> people = PersonConcerned.all(given);
    if (people.isEmpty()) {
      return List.of(
          new Passage.Words(
              "We do not yet have the person’s name. Please contact us before you search."));
    }
    List<Passage> passages = new ArrayList<>();
    passages.add(
        Passage.Table.of(
            "Who this is about",
            List.of(
                TableLayout.Column.left("Name", 27),
                TableLayout.Column.left("Date of birth", 23),
                TableLayout.Column.left("Details", 50)),
            people.stream().map(RequestLetter::row).toList()));
    names(people, person -> person.changes().contains(SearchChange.ADDED))
        .ifPresent(
            added ->
                passages.add(
                    new Passage.Words("Since your last reply, we have added " + added + ".")));
    names(people, person -> person.member().doNotContact())
        .ifPresent(marked -> passages.add(new Passage.Urgent("Do not contact " + marked + ".")));
    return passages;
  }

  private static Optional<String> names(
      List<PersonConcerned> people, Predicate<PersonConcerned> wanted) {
    List<String> names = people.stream().filter(wanted).map(PersonConcerned::name).toList();
    return names.isEmpty() ? Optional.empty() : Optional.of(Sentence.and(names));
  }

  private static TableLayout.Row row(PersonConcerned person) {
    FamilyMember member = person.member();
    String marks =
        person.changes().stream().map(SearchChange::label).collect(Collectors.joining(". "));
    return TableLayout.Row.of(
        TableLayout.Cell.bold(person.name()).withNote(marks),
        TableLayout.Cell.of(
            member.isUnborn()
                ? Sentence.capitalise(member.birth().orElse("unborn"))
                : member.born().map(Value::displayText).orElse("Not known")),
        TableLayout.Cell.of(person.description()));
  }

  private List<String> instructions(Optional<String> email) {
    String send = "by secure email" + email.map(" to "::concat).orElse("") + ".";
    return Stream.of(
            "Secure your records now, so that nothing about the family can be changed, lost or destroyed.",
            "Search for each person, including any other names or spellings.",
            ReturnPeriod.of(asked, given.visible().journal()).instruction(),
            search.isPresent()
                ? "Send your reply " + send
                : "Complete the enclosed return form, and send it " + send,
            "Reply even if you do not know the family.",
            "Do not discuss this request with the family. Share this letter only with colleagues who need it for your reply.",
            "If you know the family personally, or have another conflict of interest, tell us before you search.")
        .filter(point -> !point.isEmpty())
        .toList();
  }

  private String readers() {
    Framework version =
        view.frameworks().version(asked.review().version()).orElse(view.framework());
    return "Your reply can be read by "
        + Sentence.and(ReturnReaders.of(version, asked.review().type(), asked.duty().id()))
        + ". The partnership may quote it in a report on the review, so tell us if any part must not be quoted or shared.";
  }

  private static String help(Optional<BusinessUnitContact> contact) {
    return "If you have any questions, or need more time or an address that is not shown, please contact "
        + contact
            .map(member -> member.name() + member.telephone().map(" on "::concat).orElse(""))
            .orElse("me")
        + ".";
  }
}
