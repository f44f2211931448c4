package org.candour.application.messaging.mail;

/**
 * The member of the business unit who signs an email.
 *
 * @param name their name, or the business unit's if it has no other member to sign
 * @param role their role; empty if the business unit itself signs
 * @param contact their telephone number, else the letterhead's, else their email address; may be
 *     empty
 * @param contactPhrase how the text invites a response, such as "ring me"
 */
public record MailSender(String name, String role, String contact, String contactPhrase) {}
