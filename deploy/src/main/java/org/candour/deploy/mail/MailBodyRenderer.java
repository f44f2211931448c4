package org.candour.deploy.mail;

import java.util.ArrayList;
import java.util.List;
import org.candour.application.mail.RenderedMail;
import org.candour.application.mail.RenderedMail.Line;
import org.candour.application.mail.RenderedMail.Part;
import org.candour.web.common.HtmlEscapingHandler;
import org.candour.web.common.Urls;

/** Renders an email body as plain text and as HTML. Every link requires sign-in. */
record MailBodyRenderer(SmtpServerConfig server, RenderedMail mail) {
  private static final String SIGN_IN = "You will be asked to sign in.";
  private static final String UNEXPECTED_INVITATION_NOTICE =
      "If you did not expect this, do nothing. Nobody comes in without the link.";

  private String noReplyNotice() {
    return "Nobody reads replies to this mail. If something is not right, ask the business unit of "
        + mail.from()
        + ".";
  }

  private String digestOffer() {
    return "You can get one mail a day instead of each by itself:";
  }

  private String link(Line line) {
    return mail.door()
        .map(door -> server.service().resolve(door).toString())
        .orElseGet(() -> link(line.where()));
  }

  private String link(List<String> where) {
    List<String> path = new ArrayList<>(List.of("p", mail.partnership().value()));
    path.addAll(where);
    return server.service().resolve(Urls.of(path.toArray(String[]::new))).toString();
  }

  String plain() {
    StringBuilder text = new StringBuilder(mail.from()).append("\n");
    for (Part part : mail.parts()) {
      text.append("\n").append(part.heading()).append("\n");
      if (!part.own().isEmpty()) {
        text.append("\n").append(part.own()).append("\n");
      }
      for (Line line : part.lines()) {
        text.append("\n* ").append(line.what()).append("\n  ").append(line.more()).append("\n  ");
        text.append(link(line)).append("\n");
      }
    }
    if (mail.door().isPresent()) {
      return text.append("\n" + UNEXPECTED_INVITATION_NOTICE + "\n\n")
          .append(noReplyNotice())
          .append("\n")
          .toString();
    }
    return text.append("\n" + SIGN_IN + "\n\n")
        .append(noReplyNotice())
        .append("\n\n")
        .append(digestOffer())
        .append("\n")
        .append(link(List.of("mail")))
        .append("\n")
        .toString();
  }

  String html() {
    StringBuilder html =
        new StringBuilder("<!DOCTYPE html><html lang=\"en\"><head><meta charset=\"utf-8\"><title>")
            .append(HtmlEscapingHandler.escape(mail.subject()))
            .append("</title></head><body style=\"font-family:sans-serif;font-size:16px\">");
    html.append("<p>").append(HtmlEscapingHandler.escape(mail.from())).append("</p>");
    for (Part part : mail.parts()) {
      html.append("<h1 style=\"font-size:20px\">")
          .append(HtmlEscapingHandler.escape(part.heading()));
      html.append("</h1>");
      if (!part.own().isEmpty()) {
        html.append("<p>").append(HtmlEscapingHandler.escape(part.own())).append("</p>");
      }
      html.append("<ul>");
      for (Line line : part.lines()) {
        html.append("<li><a href=\"").append(HtmlEscapingHandler.escape(link(line))).append("\">");
        html.append(HtmlEscapingHandler.escape(line.what())).append("</a><br>");
        html.append(HtmlEscapingHandler.escape(line.more())).append("</li>");
      }
      html.append("</ul>");
    }
    if (mail.door().isPresent()) {
      return html.append("<p>" + UNEXPECTED_INVITATION_NOTICE + "</p><p>")
          .append(HtmlEscapingHandler.escape(noReplyNotice()))
          .append("</p></body></html>")
          .toString();
    }
    return html.append("<p>" + SIGN_IN + "</p><p>")
        .append(HtmlEscapingHandler.escape(noReplyNotice()))
        .append("</p><p><a href=\"")
        .append(HtmlEscapingHandler.escape(link(List.of("mail"))))
        .append("\">Get one mail a day instead of each by itself</a></p></body></html>")
        .toString();
  }
}
