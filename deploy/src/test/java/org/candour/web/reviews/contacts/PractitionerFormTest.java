package org.candour.web.reviews.contacts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.done;

import java.util.List;
import org.candour.application.common.command.TenantUser;
import org.candour.application.reviews.contacts.ContactsView;
import org.candour.deploy.demo.DemoFixture;
import org.candour.deploy.fixture.Values;
import org.candour.domain.pathway.StepItems;
import org.candour.engine.contacts.ContactFields;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("The form that adds a practitioner")
class PractitionerFormTest {
  private static final TenantUser HEAD = Values.user("stockport", "fiona-grant");
  private static final String CASE = "ST-2026-0003";

  @Test
  void records_their_invitation_only_if_it_is_given_an_outcome() throws Exception {
    try (DemoFixture demo = DemoFixture.copyOf("stockport")) {
      FormData named = FormData.empty().with("name", "Jo Field");
      FormData invited = named.with("outcome", ContactFields.OUTCOME_FIELD.options().get(0).id());
      assertThat(form(demo).flow().errors(named.with("note", "I rang her.")))
          .extracting(FieldError::control)
          .containsExactly("outcome");

      for (FormData data : List.of(invited, named.with("name", "Al Reed"))) {
        done(demo.casework.cases().executeAll(HEAD, CASE, form(demo).commands(data), NOW));
      }

      ContactsView view = form(demo).view();
      assertThat(view.contacts().in(StepItems.ForEach.PRACTITIONER))
          .filteredOn(person -> !view.owedTo(person).isEmpty())
          .extracting(ContactLine::title)
          .anyMatch(title -> title.contains("Al Reed"))
          .noneMatch(title -> title.contains("Jo Field"));
    }
  }

  private static PractitionerForm form(DemoFixture demo) {
    return new PractitionerForm(demo.casework.contacts().view(HEAD, CASE).orElseThrow());
  }
}
