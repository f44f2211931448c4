package org.candour.web.reviews.contacts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.formData;
import static org.candour.web.TestPageRenderer.rendered;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.command.ContactCommand;
import org.candour.application.reviews.contacts.ContactLetter;
import org.candour.application.reviews.contacts.ContactsView;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.StepItems;
import org.candour.domain.time.OnDate;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.contacts.Contact;
import org.candour.engine.contacts.StepContacts;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("No family letter is produced for a suspect, or during a pause")
class FamilyLettersTest {
  private static final String FATHER = "relative-1";
  private static final String CHILD = "relative-2";
  private static final JournalEvent PAUSE =
      new ContactEvent.ContactPaused(
          LocalDate.of(2026, 1, 5),
          LocalDate.of(2026, 4, 1),
          Map.of("pause-asked-by", new Value.Text("DI <Okoro>")));

  /** Every type of review that involves the family, in each framework and in the template. */
  static Stream<CasePageFixture> reviews() {
    Framework template =
        CasePageFixture.policy(CasePageFixture.templateText("children-and-adults"));
    return Stream.concat(
            CasePageFixture.all(),
            template.caseTypes().stream()
                .flatMap(type -> CasePageFixture.of(template, type).stream()))
        .filter(
            fixture ->
                fixture.type.steps().stream()
                    .anyMatch(step -> step.items().isFor(StepItems.ForEach.FAMILY_MEMBER)));
  }

  private static CasePageFixture withFamily(CasePageFixture fixture) {
    return fixture.with(
        new FamilyEvent.RelativeAdded(
            FATHER,
            Map.of(
                "name", new Value.Text("Dean Sallis"), "relationship", new Value.Choice("father"))),
        new FamilyEvent.RelativeAdded(
            CHILD,
            Map.of(
                "name",
                new Value.Text("Finn Sallis"),
                "relationship",
                new Value.Choice("brother"),
                "born",
                new Value.Moment(new OnDate(LocalDate.of(2012, 1, 1))))));
  }

  private static CasePageFixture kent() {
    return withFamily(CasePageFixture.withStep("kent", "family-told"));
  }

  private static JournalEvent suspected(String member, Value answer) {
    return new ContactEvent.ContactDetailsRecorded(member, Map.of("suspected", answer));
  }

  /** Returns the view as it is once the review has come to the family. */
  private static ContactsView reached(CasePageFixture fixture) {
    ContactsView early = ContactsView.of(fixture.view(), fixture.caseFile(), List.of());
    ReviewStatus review = early.caseView().assessment().reviews().get(0);
    Step step =
        fixture.type.steps().stream()
            .filter(each -> each.items().isFor(StepItems.ForEach.FAMILY_MEMBER))
            .findFirst()
            .orElseThrow();
    ContactsView.StepProgress open =
        new ContactsView.StepProgress(
            review,
            StepStatus.withoutDetails(step, StepStatus.State.OPEN, List.of()),
            new StepContacts(early.contacts().in(StepItems.ForEach.FAMILY_MEMBER), List.of()));
    return new ContactsView(
        early.caseView(), Optional.empty(), early.contacts(), List.of(open), List.of());
  }

  private static Contact person(ContactsView view, String member) {
    return view.contacts().person(member).orElseThrow();
  }

  private static List<String> writtenTo(CasePageFixture fixture) {
    ContactsView view = reached(fixture);
    return view.contacts().people().stream()
        .filter(person -> !ContactLetter.availableFor(view, person).isEmpty())
        .map(Contact::id)
        .toList();
  }

  private static String page(ContactsView view) {
    return rendered("contacts/contact.vm", ContactPage.of(view, person(view, FATHER)));
  }

  @ParameterizedTest
  @MethodSource("reviews")
  void in_any_type_of_review(CasePageFixture fixture) {
    assertThat(writtenTo(withFamily(fixture))).contains(FATHER, CHILD);

    fixture.with(suspected(FATHER, new Value.YesNo(true)), suspected(CHILD, new Value.YesNo(true)));
    assertThat(writtenTo(fixture)).doesNotContain(FATHER, CHILD);

    fixture.with(suspected(FATHER, new Value.YesNo(false)));
    assertThat(writtenTo(fixture)).contains(FATHER).doesNotContain(CHILD);

    assertThat(writtenTo(fixture.with(PAUSE))).isEmpty();
    assertThat(writtenTo(fixture.with(new ContactEvent.ContactResumed()))).contains(FATHER);
  }

  @Test
  void asking_for_a_letter_asks_the_question_first_and_not_known_gives_a_warning() {
    CasePageFixture fixture = kent();
    ContactsView unanswered = reached(fixture);
    SuspicionForm form = new SuspicionForm(unanswered, person(unanswered, FATHER));

    assertThat(page(unanswered)).contains("Not answered yet", "/letters/invitation\">");
    assertThat(ContactLetterDownload.detour(unanswered, form.person()).orElseThrow())
        .endsWith("/people/relative-1/suspect");
    assertThat(TestPageRenderer.submitted(form.flow(), formData()))
        .contains("Select whether they are suspected");
    assertThat(form.command(formData("suspected", "not-known")))
        .isEqualTo(
            new ContactCommand.ChangeContactDetails(
                FATHER, Map.of("suspected", new Value.NotKnown())));

    ContactsView unknown = reached(fixture.with(suspected(FATHER, new Value.NotKnown())));
    assertThat(page(unknown))
        .containsSubsequence("Check with the police", "/letters/invitation\" download>");
    assertThat(ContactLetterDownload.detour(unknown, person(unknown, FATHER))).isEmpty();

    assertThat(page(reached(fixture.with(suspected(FATHER, new Value.YesNo(false))))))
        .contains("/letters/invitation\" download>", "Owed")
        .doesNotContain("Check with the police", ">Suspect<");
  }

  @Test
  void a_suspect_is_owed_a_decision_and_their_page_says_why_it_has_no_letters() {
    ContactsView view = reached(kent().with(suspected(FATHER, new Value.YesNo(true))));

    assertThat(page(view))
        .contains(">Suspect<", "Decide whether to contact", "not offered for a suspect")
        .doesNotContain("/letters/", "Owed");
    assertThat(rendered("contacts/contacts.vm", ContactsPage.of(view, List.of())))
        .contains(">Suspect<", "Decide whether to contact Dean Sallis.")
        .doesNotContain("owed to", "No contact is owed");
    assertThat(ContactLetterDownload.detour(view, person(view, FATHER)).orElseThrow())
        .endsWith("/people/relative-1#letters");
  }

  @Test
  void every_page_about_the_family_warns_of_a_pause_but_a_practitioners_does_not() {
    ContactsView view =
        reached(
            kent()
                .with(
                    new ContactEvent.ContactDetailsRecorded(
                        "practitioner-1", Map.of("name", new Value.Text("Al Shah"))),
                    new ContactEvent.PromiseMade(
                        "promise-1",
                        FATHER,
                        LocalDate.of(2026, 3, 17),
                        Map.of("promise", new Value.Text("Ring."))),
                    PAUSE));
    Contact father = person(view, FATHER);
    ContactLogForms forms = new ContactLogForms(view, father);
    String list = rendered("contacts/contacts.vm", ContactsPage.of(view, List.of()));
    Stream<String> shown =
        Stream.of(
                forms.stepFlow(view.steps().get(0)),
                forms.noteFlow(),
                forms.promiseFlow(),
                new FamilyContactDetailsForm(view, father).flow(),
                new SuspicionForm(view, father).flow(),
                new ContactListForms(view).closingFlow(view.contacts().promises().get(0)))
            .map(flow -> TestPageRenderer.html(flow.show()));

    assertThat(Stream.concat(Stream.of(list, page(view)), shown))
        .allSatisfy(
            html ->
                assertThat(html)
                    .contains("Do not approach the family.", "Asked by DI &lt;Okoro&gt;."));
    assertThat(list)
        .contains("Contact is paused with Dean Sallis.")
        .doesNotContain("owed to", "Due tomorrow");
    assertThat(page(view)).contains("Paused").doesNotContain("/letters/", "Owed");
    assertThat(
            rendered("contacts/contact.vm", ContactPage.of(view, person(view, "practitioner-1"))))
        .doesNotContain("Do not approach", "Suspected");
  }
}
