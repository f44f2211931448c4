package org.candour.web.cases.matters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.TestPageRenderer.rendered;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.candour.application.cases.matters.MatterRegister;
import org.candour.application.cases.matters.MatterView;
import org.candour.web.CasePageFixture;
import org.candour.web.TestPageRenderer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("A register")
class RegisterPageTest {
  static Stream<CasePageFixture> matters() {
    return CasePageFixture.kindsOfMatter();
  }

  @ParameterizedTest
  @MethodSource("matters")
  void shows_the_policys_columns_on_the_page_and_in_the_spreadsheet(
      CasePageFixture fixture, @TempDir Path folder) throws IOException {
    MatterRegister register =
        new MatterRegister(
            fixture.caller(),
            fixture.type,
            true,
            List.of(MatterView.of(fixture.view()).orElseThrow()));
    ByteArrayOutputStream workbook = new ByteArrayOutputStream();

    String html =
        rendered("matters/register.vm", RegisterPage.of(register, false, 1, CasePageFixture.NOW));
    register.spreadsheet().writeTo(workbook);

    StringBuilder cells = new StringBuilder();
    Path file = Files.write(folder.resolve("register.xlsx"), workbook.toByteArray());
    try (ZipFile zip = new ZipFile(file.toFile())) {
      for (ZipEntry part : Collections.list(zip.entries())) {
        cells.append(new String(zip.getInputStream(part).readAllBytes(), StandardCharsets.UTF_8));
      }
    }
    for (String text : List.of(html, cells.toString())) {
      assertThat(text).contains(fixture.view().reference(), "Invented &lt;b");
      register.columns().forEach(column -> assertThat(text).contains(column.label()));
      assertThat(text.contains("Score")).isEqualTo(register.isScored());
    }
  }

  @ParameterizedTest
  @MethodSource("matters")
  void has_a_form_that_asks_for_a_title_and_not_who_refers(CasePageFixture fixture) {
    String html =
        TestPageRenderer.html(MattersController.flow(fixture.caller(), fixture.type).show());

    assertThat(html)
        .contains("name=\"answer-title\"")
        .doesNotContain("name=\"agency\"", "name=\"fact-");
    boolean hasDeadlineFromOpening =
        fixture.type.steps().stream()
            .flatMap(step -> step.limits().stream())
            .anyMatch(limit -> limit.shape().toString().contains("Referral["));
    if (fixture.type.audit().isPresent() || fixture.type.id().matches(".*(risk|course)")) {
      assertThat(html).doesNotContain("When did it happen?", "procedure was not followed");
    } else {
      assertThat(html.contains("When did it happen?")).isEqualTo(hasDeadlineFromOpening);
    }
  }
}
