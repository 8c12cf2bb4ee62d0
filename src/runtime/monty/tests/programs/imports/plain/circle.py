from plain.circle import LATER

LATER = 1
