package org.candour.web.reviews.actions;

import static org.assertj.core.api.Assertions.assertThat;

import org.candour.application.common.command.OrganisationCommand;
import org.candour.web.common.form.FormData;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Adding an owner on the action form")
class NewOwnerFieldsTest {
  private static final FormData ACTION = FormData.empty().with("what-1", "Train the staff");
  private static final FormData CONTACT =
      ACTION.with("new-contact-name", "Kim Lee").with("new-contact-address", "kim@example.org");

  @Test
  void adds_an_organisation_or_a_contact_but_never_guesses_which() {
    assertThat(new NewOwnerFields(ACTION).isUsed()).isFalse();
    assertThat(new NewOwnerFields(CONTACT).isUsed()).isTrue();
    assertThat(new NewOwnerFields(CONTACT).validate()).hasSize(1);
    assertThat(
            new NewOwnerFields(CONTACT.with("new-listed", "police").with("new-name", "Mill School"))
                .validate())
        .hasSize(1);
    assertThat(new NewOwnerFields(ACTION.with("new-listed", "police")).validate()).hasSize(2);
    assertThat(new NewOwnerFields(CONTACT.with("new-listed", "police")).command(false))
        .isInstanceOf(OrganisationCommand.AddContact.class);
    assertThat(new NewOwnerFields(CONTACT.with("new-name", "Mill School")).command(false))
        .isInstanceOf(OrganisationCommand.AddOrganisation.class);
  }

  @Test
  void keeps_the_action_and_gives_it_the_new_owner() {
    FormData after = AddActionsForm.withOwner(new NewOwnerFields(CONTACT).cleared(), "mill");

    assertThat(new NewOwnerFields(after).isUsed()).isFalse();
    assertThat(after.text("what-1")).isEqualTo("Train the staff");
    assertThat(after.text("owner-1")).isEqualTo("mill");
    assertThat(AddActionsForm.withOwner(after, "oak").text("owner-1")).isEqualTo("mill");
    assertThat(AddActionsForm.withOwner(after, "oak").text("owner-2")).isEmpty();
  }
}
