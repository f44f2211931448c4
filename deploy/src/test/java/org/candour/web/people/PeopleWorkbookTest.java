package org.candour.web.people;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.util.Optional;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.imports.ImportChoices;
import org.candour.application.people.PeopleListChoices;
import org.candour.application.people.PeopleService;
import org.candour.deploy.demo.DemoFixture;
import org.candour.document.read.table.TableReader;
import org.candour.document.write.xlsx.SpreadsheetDownload;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("The blank list of people")
class PeopleWorkbookTest {

  private static final TenantUser UNIT =
      new TenantUser(new PartnershipId("dudley"), new PersonId("angela-dunn"));

  @Test
  void adds_no_one_when_it_comes_back() throws Exception {
    try (DemoFixture demo = DemoFixture.withPeople("dudley")) {
      PeopleService people = demo.casework.people();
      PeopleListChoices choices =
          PeopleListChoices.of(people.view(UNIT, Optional.empty()).orElseThrow());
      ByteArrayOutputStream file = new ByteArrayOutputStream();
      new SpreadsheetDownload("people", new PeopleWorkbook(choices)).writeTo(file);

      var preview =
          people
              .importer(UNIT, true)
              .orElseThrow()
              .preview(TableReader.read(file.toByteArray()), ImportChoices.NONE);

      assertThat(choices.roles()).isNotEmpty();
      assertThat(preview.parsedRows()).isEmpty();
    }
  }
}
