package org.candour.deploy.mail;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.web.common.HtmlEscapingHandler;
import org.candour.web.common.Urls;

/** Renders an email as a short letter with one link, in plain text and in HTML. */
record MailBodyRenderer(SmtpServerConfig server, RenderedMail mail) {
  private static final String FOOTER =
      "Replies to this address are not read. Do not send case details by email.";

  private String greeting() {
    return "Dear " + MimeMessageBuilder.stripControlCharacters(mail.name());
  }

  private String url() {
    List<String> path = new ArrayList<>(List.of("p", mail.partnership().value()));
    path.addAll(mail.link().path());
    return server
        .service()
        .resolve(mail.joinPath().orElseGet(() -> Urls.of(path.toArray(String[]::new))))
        .toString();
  }

  String plain() {
    List<String> paragraphs = new ArrayList<>(List.of(greeting()));
    paragraphs.addAll(mail.opening());
    mail.bullets().forEach(line -> paragraphs.add("* " + line));
    paragraphs.add(mail.link().text() + ":\n" + url());
    paragraphs.addAll(mail.closing());
    paragraphs.add(String.join("\n", mail.signature()));
    paragraphs.add(FOOTER);
    return String.join("\n\n", paragraphs) + "\n";
  }

  String html() {
    return "<!DOCTYPE html><html lang=\"en\"><head><meta charset=\"utf-8\">"
        + elements("title", List.of(mail.subject()))
        + "</head><body style=\"font-family:sans-serif;font-size:16px\">"
        + elements("p", List.of(greeting()))
        + elements("p", mail.opening())
        + (mail.bullets().isEmpty() ? "" : "<ul>" + elements("li", mail.bullets()) + "</ul>")
        + "<p><a href=\""
        + HtmlEscapingHandler.escape(url())
        + "\">"
        + HtmlEscapingHandler.escape(mail.link().text())
        + "</a></p>"
        + elements("p", mail.closing())
        + mail.signature().stream()
            .map(HtmlEscapingHandler::escape)
            .collect(Collectors.joining("<br>", "<p>", "</p>"))
        + "<p style=\"font-size:14px\">"
        + FOOTER
        + "</p></body></html>";
  }

  private static String elements(String tag, List<String> texts) {
    return texts.stream()
        .map(text -> "<" + tag + ">" + HtmlEscapingHandler.escape(text) + "</" + tag + ">")
        .collect(Collectors.joining());
  }
}
