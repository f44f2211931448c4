/** The commands that administer sign-in: adding an organisation, and recovering access. */
@NullMarked
package org.candour.deploy.signin;

import org.jspecify.annotations.NullMarked;
