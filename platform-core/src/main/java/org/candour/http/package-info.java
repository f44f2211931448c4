/**
 * HTTP request handling shared by the web pages and the REST API: rate limits, the OIDC provider,
 * the session cookie, the service's public URL and the logging of rejected requests. Builds on the
 * core's sessions and uses CDI, MicroProfile Config, Servlet and JAX-RS.
 */
@NullMarked
package org.candour.http;

import org.jspecify.annotations.NullMarked;
