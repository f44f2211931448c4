package org.candour.deploy.mail;

import java.util.ArrayList;
import java.util.List;
import org.candour.casework.mail.WrittenMail;
import org.candour.casework.mail.WrittenMail.Line;
import org.candour.casework.mail.WrittenMail.Part;
import org.candour.web.html.Escaping;
import org.candour.web.shared.Addresses;

/** Renders an email body as plain text and as HTML. Every link requires sign-in. */
record MailText(MailServer server, WrittenMail mail) {
  private static final String SIGN_IN = "You will be asked to sign in.";
  private static final String STRANGER =
      "If you did not expect this, do nothing. Nobody comes in without the link.";

  private String nobody() {
    return "Nobody reads replies to this mail. If something is not right, ask the business unit of "
        + mail.from()
        + ".";
  }

  private String choice() {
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
    return server.service().resolve(Addresses.of(path.toArray(String[]::new))).toString();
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
      return text.append("\n" + STRANGER + "\n\n").append(nobody()).append("\n").toString();
    }
    return text.append("\n" + SIGN_IN + "\n\n")
        .append(nobody())
        .append("\n\n")
        .append(choice())
        .append("\n")
        .append(link(List.of("mail")))
        .append("\n")
        .toString();
  }

  String html() {
    StringBuilder html =
        new StringBuilder("<!DOCTYPE html><html lang=\"en\"><head><meta charset=\"utf-8\"><title>")
            .append(Escaping.escaped(mail.subject()))
            .append("</title></head><body style=\"font-family:sans-serif;font-size:16px\">");
    html.append("<p>").append(Escaping.escaped(mail.from())).append("</p>");
    for (Part part : mail.parts()) {
      html.append("<h1 style=\"font-size:20px\">").append(Escaping.escaped(part.heading()));
      html.append("</h1>");
      if (!part.own().isEmpty()) {
        html.append("<p>").append(Escaping.escaped(part.own())).append("</p>");
      }
      html.append("<ul>");
      for (Line line : part.lines()) {
        html.append("<li><a href=\"").append(Escaping.escaped(link(line))).append("\">");
        html.append(Escaping.escaped(line.what())).append("</a><br>");
        html.append(Escaping.escaped(line.more())).append("</li>");
      }
      html.append("</ul>");
    }
    if (mail.door().isPresent()) {
      return html.append("<p>" + STRANGER + "</p><p>")
          .append(Escaping.escaped(nobody()))
          .append("</p></body></html>")
          .toString();
    }
    return html.append("<p>" + SIGN_IN + "</p><p>")
        .append(Escaping.escaped(nobody()))
        .append("</p><p><a href=\"")
        .append(Escaping.escaped(link(List.of("mail"))))
        .append("\">Get one mail a day instead of each by itself</a></p></body></html>")
        .toString();
  }
}
