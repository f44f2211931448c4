package org.candour.web.common.help;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HelpControllerTest {
  @ParameterizedTest
  @CsvSource({"scrutineer, /help/scrutiny", "word-returns, /help/returns#returns-in-word"})
  void a_released_guide_leads_to_the_page_that_took_it_in(String topic, String url) {
    assertThat(new HelpController().topic(topic).getLocation()).hasToString(url);
  }
}
