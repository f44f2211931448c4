package org.candour.web.reviews.contacts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.PageEvents.relativeAdded;
import static org.candour.web.TestPageRenderer.formData;
import static org.candour.web.TestPageRenderer.rendered;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.command.ContactCommand;
import org.candour.application.reviews.contacts.ContactsView;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.contacts.Contact;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.candour.web.common.form.FormFlow;
import org.junit.jupiter.api.Test;

class ContactPagesTest {

  private static ContactsView view(CasePageFixture fixture) {
    return ContactsView.of(fixture.view(), fixture.caseFile(), List.of());
  }

  /** Two of three relatives have been told, ahead of the decision. */
  private static CasePageFixture twoOfThreeTold() {
    CasePageFixture fixture =
        CasePageFixture.withStep("kent", "family-told")
            .with(
                relativeAdded("relative-1", "Ann <Reed>"),
                relativeAdded("relative-2", "Bo Reed"),
                relativeAdded("relative-3", "Cy Reed"));
    for (String member : List.of("relative-1", "relative-2")) {
      fixture.reported(
          new ContactEvent.ContactMade(
              "review-1", "family-told", member, Map.of("outcome", new Value.Choice("declined"))));
    }
    return fixture;
  }

  @Test
  void give_the_policys_guidance_on_the_list_and_not_on_one_persons_page() {
    CasePageFixture fixture =
        CasePageFixture.withStep("dudley", "reviewer-commissioned")
            .doneOutside("reviewer-commissioned");
    ContactsView view = view(fixture.with(relativeAdded("relative-1", "Ann Reed")));

    assertThat(ContactsPage.of(view, List.of()).head().guidance()).isNotEmpty();
    assertThat(ContactPage.of(view, view.contacts().people().get(0)).head().guidance()).isEmpty();
  }

  @Test
  void render_in_every_type_of_review() {
    CasePageFixture.all()
        .forEach(
            fixture -> {
              ContactsView view = view(fixture.advance());
              assertThat(
                      rendered(
                          "contacts/contacts.vm", ContactsPage.of(view, List.of("T-2026-0002"))))
                  .contains("This family also appears in", "No one has been named")
                  .doesNotContain("Cannot start yet");
            });
  }

  private static ContactsView withOpenStep(CasePageFixture fixture) {
    ContactsView waiting = view(fixture);
    ContactsView.StepProgress step =
        waiting.steps().stream()
            .filter(each -> each.status().step().id().equals("family-told"))
            .findFirst()
            .orElseThrow();
    StepStatus open =
        StepStatus.withoutDetails(step.status().step(), StepStatus.State.OPEN, List.of());
    return new ContactsView(
        waiting.caseView(),
        Optional.empty(),
        waiting.contacts(),
        List.of(new ContactsView.StepProgress(step.review(), open, step.progress())),
        List.of());
  }

  @Test
  void a_person_who_must_not_be_contacted_needs_a_reason_and_is_owed_no_contact() {
    Map<String, Value> marked =
        Map.of("name", new Value.Text("Di Reed"), "do-not-contact", new Value.YesNo(true));
    ContactsView view =
        withOpenStep(twoOfThreeTold().with(new FamilyEvent.RelativeAdded("relative-4", marked)));
    Contact person = view.contacts().person("relative-4").orElseThrow();
    FormFlow form = new ContactLogForms(view, person).stepFlow(view.steps().get(0));

    assertThat(rendered("contacts/contacts.vm", ContactsPage.of(view, List.of())))
        .contains(
            "Contact is owed to 1 person. Give a reason for not contacting Di Reed.",
            "Still owed to Cy Reed. Give a reason for not contacting Di Reed.",
            "Say why they will not be contacted");
    assertThat(rendered("contacts/contact.vm", ContactPage.of(view, person)))
        .contains("Reason needed")
        .doesNotContain("Owed");
    assertThat(TestPageRenderer.html(form.show()))
        .containsSubsequence("Reason for no contact", "Do not contact this person.", "Done")
        .containsPattern("value=\"not-attempted\"[^>]*checked");
  }

  @Test
  void an_open_step_names_the_person_it_is_still_owed_to() {
    ContactsView view = withOpenStep(twoOfThreeTold());

    assertThat(rendered("contacts/contacts.vm", ContactsPage.of(view, List.of())))
        .contains(
            "Contact is owed to 1 person.",
            "Still owed to Cy Reed.",
            "Ann &lt;Reed&gt;",
            "people/relative-3/record?review=review-1");
  }

  @Test
  void a_persons_page_leads_with_the_warning_and_shows_their_log_and_promises() {
    ContactsView view =
        view(
            twoOfThreeTold()
                .with(
                    new ContactEvent.ContactDetailsRecorded(
                        "relative-1",
                        Map.of("safety-warning", new Value.Text("Never leave a message."))),
                    new ContactEvent.PromiseMade(
                        "promise-1",
                        "relative-1",
                        LocalDate.of(2026, 3, 17),
                        Map.of("promise", new Value.Text("Send the terms.")))));

    assertThat(
            rendered("contacts/contact.vm", ContactPage.of(view, view.contacts().people().get(0))))
        .containsSubsequence(
            "Never leave a message.",
            "Declined, 16 March 2026",
            "Send the terms.",
            "Due tomorrow",
            "Contact log")
        .as("no letter before a review involves them")
        .doesNotContain("/letters/");
  }

  @Test
  void the_details_form_saves_only_changes_and_clears_what_is_emptied() {
    ContactsView view =
        view(
            twoOfThreeTold()
                .with(
                    new ContactEvent.ContactDetailsRecorded(
                        "relative-1",
                        Map.of(
                            "telephone",
                            new Value.Text("01632 960 001"),
                            "language",
                            new Value.Text("Polish")))));
    FamilyContactDetailsForm details =
        new FamilyContactDetailsForm(view, view.contacts().people().get(0));

    assertThat(TestPageRenderer.html(details.flow().show()))
        .contains("value=\"Polish\"")
        .contains("Letters go to the address", "Would anyone be in danger")
        .doesNotContain("postal-address");
    assertThat(details.command(formData("telephone", "01632 960 001", "language", "Polish")))
        .isEmpty();
    assertThat(details.command(formData("telephone", "", "language", "Polish")))
        .contains(
            new ContactCommand.ChangeContactDetails(
                "relative-1", Map.of("telephone", new Value.NotKnown())));
    assertThat(details.command(formData("safety-warning", "Go in pairs.", "hide-address", "no")))
        .contains(
            new ContactCommand.ChangeContactDetails(
                "relative-1",
                Map.of(
                    "safety-warning",
                    new Value.Text("Go in pairs."),
                    "hide-address",
                    new Value.YesNo(false))));
  }

  @Test
  void a_living_subject_is_listed_by_name_from_the_start_and_owed_steps_once_included() {
    CasePageFixture fixture = CasePageFixture.withStep("kent", "family-told");
    assertThat(view(fixture).contacts().people()).as("a child who died").isEmpty();

    fixture.referredWith(
        Map.of("child-name", new Value.Text("Evie Reed"), "died", new Value.YesNo(false)));
    ContactsView listed = view(fixture);
    assertThat(rendered("contacts/contacts.vm", ContactsPage.of(listed, List.of())))
        .contains("Evie Reed", "people/subject/details");
    assertThat(listed.steps()).allMatch(step -> step.progress().outstanding().isEmpty());

    fixture.reported(
        new ContactEvent.ContactMade(
            "review-1", "family-told", "subject", Map.of("outcome", new Value.Choice("declined"))));
    assertThat(
            view(fixture).steps().stream()
                .flatMap(step -> step.progress().outstanding().stream())
                .map(Contact::name))
        .containsOnly("Evie Reed");
  }

  @Test
  void a_promise_needs_its_text_and_a_full_date() {
    ContactsView view = view(twoOfThreeTold());

    FormFlow flow = new ContactLogForms(view, view.contacts().people().get(0)).promiseFlow();

    assertThat(TestPageRenderer.submitted(flow, formData("by-year", "2027")))
        .containsSubsequence(
            "href=\"#promise\">Enter an answer for “What was promised”",
            "href=\"#by\">Enter the day, month and year");
  }

  @Test
  void ask_whose_relative_someone_is_if_the_record_does_not_say() {
    CasePageFixture fixture =
        twoOfThreeTold()
            .with(
                new FamilyEvent.SubjectRecorded("relative-2", Map.of()),
                new FamilyEvent.FamilyMemberChanged(
                    "relative-1", Map.of("relationship", new Value.Choice("father"))));
    ContactsView view = view(fixture);
    Contact father = view.contacts().person("relative-1").orElseThrow();

    assertThat(rendered("contacts/contact.vm", ContactPage.of(view, father)))
        .contains("Whose relative is Ann", "/family/members/relative-1");

    fixture.with(
        new FamilyEvent.FamilyMemberChanged(
            "relative-1", Map.of("related-to", new Value.Choice("subject"))));
    assertThat(view(fixture).needsRelationship(father)).isFalse();
  }
}
