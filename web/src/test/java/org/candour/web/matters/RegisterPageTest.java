package org.candour.web.matters;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import org.candour.web.CasePageFixture;
import org.junit.jupiter.api.DisplayName;
import org.candour.web.form.FormData;
import java.io.IOException;
import java.util.List;
import org.candour.application.matters.MatterRegister;
import org.candour.application.matters.MatterView;
import org.candour.web.common.MenuSection;
import org.junit.jupiter.params.provider.MethodSource;
import org.candour.web.common.Page;
import org.junit.jupiter.params.ParameterizedTest;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.candour.web.TestPageRenderer;
import java.util.zip.ZipInputStream;
import static org.assertj.core.api.Assertions.assertThat;

@DisplayName("A register")
class RegisterPageTest {
  static Stream<CasePageFixture> matters() {
    return CasePageFixture.matters();
  }

  private static String render(String template, CasePageFixture fixture, Object view) {
    return TestPageRenderer.page("matters/" + template + ".vm", Page.of(fixture.caller(), MenuSection.BUSINESS, "Register"), view);
  }

  @ParameterizedTest
  @MethodSource("matters")
  void shows_the_policys_columns_on_the_page_and_in_the_spreadsheet(CasePageFixture fixture) throws IOException {
    MatterRegister register = new MatterRegister(fixture.caller(), fixture.type, true, List.of(MatterView.of(fixture.view()).orElseThrow()));
    ByteArrayOutputStream workbook = new ByteArrayOutputStream();

    String html = render("register", fixture, RegisterPage.of(register, false, 1, CasePageFixture.NOW));
    register.spreadsheet().writeTo(workbook);

    StringBuilder cells = new StringBuilder();
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(workbook.toByteArray()))) {
      while (zip.getNextEntry() != null) {
        cells.append(new String(zip.readAllBytes(), StandardCharsets.UTF_8));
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
    String html = render("open", fixture, OpenMatterPage.of(fixture.caller(), fixture.type, FormData.empty(), List.of()));

    assertThat(html).contains("name=\"answer-title\"").doesNotContain("name=\"agency\"", "name=\"fact-");
  }
}
