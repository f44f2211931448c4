package org.candour.application.common.command;

import java.util.Optional;
import org.candour.domain.storage.Stored;

/**
 * A contact as typed into a form. The email address decides whether this is a known person or one
 * to invite.
 */
@Stored
public record NewContact(String name, String address, Optional<String> telephone) {}
