package org.candour.application.reviews.contacts;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.Letterhead;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.journal.DelayKind;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.contacts.Contact;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.Relatives;
import org.candour.engine.progress.ReviewProgress;
import org.candour.engine.progress.StatutoryClock;

/**
 * Drafts a letter for its sender to edit. Anyone might open it, so it gives only the first names of
 * the recipient's own relatives, and nothing about what happened except that they died.
 */
record ContactLetterBuilder(ContactsView view, Contact to, Letterhead letterhead) {
  private static final String MARKING = "PRIVATE AND CONFIDENTIAL";

  GeneratedPaper build(ContactLetter letter) {
    CaseView caseView = view.caseView();
    List<String> paragraphs =
        new ArrayList<>(to.isPractitioner() ? toPractitioner() : toFamily(letter));
    Optional.ofNullable(
            caseView
                .framework()
                .localTerms()
                .get(to.isPractitioner() ? "letter to a practitioner" : "letter to the family"))
        .ifPresent(paragraphs::add);
    paragraphs.add(
        "If you have any questions, please contact "
            + view.lead()
                .filter(
                    lead -> !to.isPractitioner() && !lead.equals(caseView.caller().user().person()))
                .map(view::name)
                .orElse("me")
            + (letterhead.contact().isEmpty() ? "." : " using the details above."));
    paragraphs.add("Yours sincerely,");
    paragraphs.add(caseView.caller().name() + "\nOn behalf of " + letterhead.organisation());
    return new GeneratedPaper(
        letter.title(),
        MARKING,
        paragraphs.stream().<Passage>map(Passage.Words::new).toList(),
        caseView.reference() + " " + letter.title() + " " + to.id(),
        Optional.of(letterhead),
        List.of(
            addressee()
                + address().map(address -> "\n" + address.replaceAll(",\\s*", "\n")).orElse(""),
            LondonTime.format(view.today()) + "\nOur reference: " + caseView.reference(),
            "Dear " + addressee() + ","));
  }

  private Optional<FamilyMember> member() {
    return view.caseView().family().member(to.id());
  }

  /** A name that the record lacks is a gap for the sender to fill. */
  private String addressee() {
    return to.isPractitioner() ? to.name() : member().flatMap(FamilyMember::name).orElse("[name]");
  }

  private Optional<String> address() {
    return to.isPractitioner()
        ? to.detail(ContactFields.ORGANISATION)
        : to.detail(ContactFields.POSTAL_ADDRESS).or(() -> member().flatMap(FamilyMember::address));
  }

  private String subjects() {
    Family family = view.caseView().family();
    FamilyMember recipient = member().orElseThrow();
    List<FamilyMember> related = new Relatives(family).subjectsOf(recipient);
    List<String> names =
        new ArrayList<>(family.isAnySubject(recipient) ? List.of("you") : List.of());
    related.forEach(subject -> subject.firstName().ifPresent(names::add));
    if (related.stream().anyMatch(subject -> subject.name().isEmpty())) {
      names.add("your family");
    }
    return Sentence.and(names);
  }

  private List<String> toFamily(ContactLetter letter) {
    FamilyMember recipient = member().orElseThrow();
    boolean child = recipient.isChildOn(view.today()).orElse(false);
    String review = "our review of how services worked with " + subjects();
    List<String> paragraphs =
        new ArrayList<>(child ? toChild(letter, review) : toAdult(letter, review));
    List<String> died =
        new Relatives(view.caseView().family())
            .subjectsOf(recipient).stream()
                .filter(FamilyMember::hasDied)
                .map(subject -> subject.firstName().orElse("your relative"))
                .distinct()
                .toList();
    if (!died.isEmpty()) {
      paragraphs.add(
          0,
          child
              ? "I am very sorry that "
                  + Sentence.and(died)
                  + " died. You might like to read this letter with an adult you trust."
              : "I am very sorry about the death of "
                  + Sentence.and(died)
                  + ". Please accept my sincere condolences.");
    }
    return paragraphs;
  }

  private List<String> toChild(ContactLetter letter, String review) {
    String support =
        "You can bring an adult you trust"
            + (to.detail(ContactFields.ADVOCATE).isPresent() ? ", such as your advocate." : ".");
    return switch (letter) {
      case INVITATION ->
          List.of(
              "I am writing to tell you about "
                  + review
                  + ". A review helps the adults whose job is to keep people safe to do it better. It is not about blame.",
              "We would like to hear what you think. You could talk to us, or write or draw something. You do not have to, and you can change your mind at any time.",
              support);
      case DELAY ->
          List.of(
              "We need more time for " + review + ", because " + delayReason() + ".",
              "We hope to finish by " + expectedFinish() + ". We will tell you if that changes.");
      case REPORT ->
          List.of(
              "We have written down what we learnt in " + review + ".",
              "If you would like, we can go through it with you and answer your questions.",
              support);
      case PUBLICATION ->
          List.of(
              "From "
                  + publicationDate()
                  + ", anyone will be able to read what we learnt in "
                  + review
                  + ".",
              "It might be in the news. If that worries you, please tell us or an adult you trust.");
    };
  }

  private List<String> toAdult(ContactLetter letter, String review) {
    String support =
        to.detail(ContactFields.ADVOCATE).isPresent()
            ? "Your advocate is welcome to join you."
            : "You can bring a friend or relative, and we can help you to find an advocate or an interpreter.";
    return switch (letter) {
      case INVITATION ->
          List.of(
              "I am writing to tell you about "
                  + review
                  + ". I am sorry if this letter is difficult to read.",
              "The review will look at what can be learnt, so that services work better in future. It is not about blame, and it is separate from any investigation, inquest or complaint.",
              "We would value your views. You could meet the reviewer, talk by telephone or write to us. It is your choice whether to take part, and you can change your mind at any time.",
              support);
      case DELAY ->
          List.of(
              "I am sorry to tell you that " + review + " is taking longer than we expected.",
              "This is because "
                  + delayReason()
                  + ". We now expect to finish by "
                  + expectedFinish()
                  + ", and we will keep you updated.");
      case REPORT ->
          List.of(
              "The report of " + review + " is ready for you to read.",
              "We would like to go through it with you and hear your comments. Please tell us when and where would suit you.",
              support);
      case PUBLICATION ->
          List.of(
              "We plan to publish the findings of " + review + " on " + publicationDate() + ".",
              "Publication can attract interest from the media. Please tell us as soon as you can if this date is difficult for you, or if you would like support.");
    };
  }

  /**
   * Returns the deadline that a review is running to, if it has been extended and has not passed.
   */
  private Optional<StepDeadline> extendedDeadline() {
    Assessment assessment = view.caseView().assessment();
    return assessment.reviews().stream()
        .flatMap(review -> ReviewProgress.of(review, assessment.about()).clock().stream())
        .filter(clock -> !clock.passed())
        .map(StatutoryClock::deadline)
        .filter(deadline -> deadline.extendedFrom().isPresent())
        .findFirst();
  }

  private String expectedFinish() {
    return extendedDeadline()
        .flatMap(StepDeadline::day)
        .or(() -> publicationDay().filter(day -> !day.isBefore(view.today())))
        .map(LondonTime::format)
        .orElse("[date]");
  }

  /** A relative may be a suspect, so the letter gives only the kind of delay, in neutral words. */
  private String delayReason() {
    return view.caseView().assessment().reviews().stream()
        .flatMap(review -> review.delay().stream())
        .findFirst()
        .map(delay -> inNeutralWords(delay.kind()))
        .orElse("[give the reason]");
  }

  private static String inNeutralWords(DelayKind kind) {
    return switch (kind) {
      case CRIMINAL_PROCEEDINGS, INQUEST, COURT_PROCEEDINGS, INVESTIGATION ->
          "we need to wait for a separate process to finish";
      case INFORMATION -> "we are waiting for some information";
      case REVIEWER -> "we are waiting for a reviewer to be available";
      case OTHER -> "some of the work needs more time";
    };
  }

  private String publicationDate() {
    return publicationDay().map(LondonTime::format).orElse("[date]");
  }

  private Optional<LocalDate> publicationDay() {
    return view.caseView().assessment().reviews().stream()
        .flatMap(review -> review.steps().stream())
        .filter(
            step ->
                !step.isDone()
                    && PublicationRules.of(step.step())
                        .filter(rules -> !rules.toEveryAgency())
                        .isPresent())
        .flatMap(step -> step.planned().stream())
        .map(EventTime::day)
        .findFirst();
  }

  private static List<String> toPractitioner() {
    return List.of(
        "We are reviewing a case in which you were involved, and would like to hear your perspective. Please contact us to find out which case it is.",
        "The review is about learning. You can take part without fear of being blamed for anything that you did in good faith.",
        "You could meet the reviewer alone or with other practitioners, and you can bring a colleague for support. Please let your manager know that you have been invited.");
  }
}
