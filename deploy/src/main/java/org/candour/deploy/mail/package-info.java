/**
 * Email delivery inside the application server: the background job, MIME formatting and SMTP. May
 * depend on application services, web helpers and startup code.
 */
@NullMarked
package org.candour.deploy.mail;

import org.jspecify.annotations.NullMarked;
