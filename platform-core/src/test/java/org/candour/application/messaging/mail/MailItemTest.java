package org.candour.application.messaging.mail;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MailItemTest {
  @Test
  void an_email_about_a_matter_does_not_call_it_a_case() {
    MailItem item =
        MailItem.of(
                MailKind.YOURS,
                "Action needed",
                "Please complete this task in case RISK-2026-0001: Check the case file.",
                MailItem.Link.to("Open the case", "cases", "RISK-2026-0001"))
            .aboutMatter("RISK-2026-0001");

    assertThat(item.opening())
        .containsExactly("Please complete this task in RISK-2026-0001: Check the case file.");
    assertThat(item.link().text()).isEqualTo("Open the record");
  }
}
