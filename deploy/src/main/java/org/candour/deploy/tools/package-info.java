/** The application's entry point for the launcher: migrations and command-line tools. */
@NullMarked
package org.candour.deploy.tools;

import org.jspecify.annotations.NullMarked;
