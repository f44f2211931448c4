package org.candour.application.assurance.learning;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.candour.application.common.imports.ImportChoices;
import org.candour.application.common.imports.ImportPreview;
import org.candour.application.common.imports.TableImporter;
import org.candour.document.read.table.TableFile;
import org.candour.document.read.table.TableReader;
import org.candour.engine.learning.Course;
import org.junit.jupiter.api.Test;

class ParticipantTargetTest {
  @Test
  void counts_no_one_as_attending_until_their_value_is_matched() throws Exception {
    TableFile file =
        TableReader.read(
            "Email,Attended,Manager\na@x.org,Yes,boss@\nb@x.org,Did not attend (sick),\nc@x.org,,\nd@x.org,✓,#N/A\ne@x.org,✗,"
                .getBytes(StandardCharsets.UTF_8));
    ParticipantTarget target = new ParticipantTarget(List.of());
    ImportPreview<Course.Participant> first =
        TableImporter.preview(file, target, ImportChoices.NONE);
    assertThat(first.values())
        .extracting(ImportPreview.ValueMatch::value)
        .containsExactly("attended", "", "", "", "");
    ImportChoices tick =
        new ImportChoices(
            Map.of(),
            Map.of(
                new ImportChoices.ColumnText("attended", first.values().get(3).text()), "attended"),
            Set.of());
    assertThat(TableImporter.preview(file, target, tick).parsedRows())
        .containsExactly(
            new Course.Participant(0, "", "a@x.org", ""),
            new Course.Participant(0, "", "d@x.org", ""));
  }
}
